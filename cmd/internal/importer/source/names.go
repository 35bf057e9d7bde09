package source

import (
	"path"
	"strings"

	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// CommonKeys matches the keys that concern names, images, networking, security, monitoring, scheduling and the JVM.
var CommonKeys = lazyregexp.New(`(?i)name|label|annotation|^metadata$|image|pull|version|^(enabled|create)$|` +
	`service|ingress|route|port|network|dns|host|domain|listener|external|expose|^ip|loadbalancer|` +
	`security|tls|ssl|sasl|auth|ldap|acl|passw|user|cookie|secret|cert|rbac|cluster_?id|^(clients|cluster)Ca$|licen[cs]e|` +
	`probe|health|metric|prometheus|jmx|monitor|exporter|log4j|logging|^logs?$|loglevel|debug|diagnostic|telemetry|` +
	`toleration|affinity|selector|topology|priority|scheduler|strategy|^pdb$|disruption|termination|revision|` +
	`podManagement|minReady|restart|runtime|resources|cpu|ulimit|sysctl|heap|jvm|java|storageclass|accessmode|path$|address_?type`)

// Unquoted removes a pair of quotation marks around a value.
func Unquoted(value string) string {
	if len(value) > 1 && (value[0] == '\'' || value[0] == '"') && value[len(value)-1] == value[0] {
		return value[1 : len(value)-1]
	}
	return value
}

// Within says that a path is a folder or lies in it.
func Within(inner, folder string) bool {
	return inner == folder || strings.HasPrefix(inner, strings.TrimSuffix(folder, "/")+"/")
}

// IsConfig says that a file is named like one with the settings of a server.
func IsConfig(name string) bool {
	return ConfigName.MatchString(name) && !strings.HasSuffix(name, ".sh") && !UnrelatedFile.MatchString(path.Base(name))
}

// ConfigName matches the endings of configuration files, scripts and their templates.
var ConfigName = lazyregexp.New(`(?i)\.(conf|config|cfg|properties|json|sh|tmpl|template|tpl)$`)

// UnrelatedFile matches files about logging, metrics, security, clients and the JVM.
var UnrelatedFile = lazyregexp.New(
	`(?i)log4j|logback|jmx|jaas|krb5|acl|prometheus|jolokia|ssl|inter_node_tls|sasl|client|command\.properties|producer|` +
		`consumer|connect|admin|trogdor|proxy|tools\.|run(broker|server)\.sh|health|ready|readiness|liveness|wait-for|resolv|` +
		`meta\.properties|sysctl|limits\.conf|supervisor|package\.json`)

// QuotedTemplate matches an expression in double braces.
var QuotedTemplate = lazyregexp.New(`\{\{[^{}]*\}\}`)

// Assignment matches the beginning of a line NAME=VALUE.
var Assignment = lazyregexp.New(`(?m)^[ \t]*[A-Za-z][\w.*/-]*[ \t]*=`)

// YamlKey matches the beginning of a line with a key of YAML.
var YamlKey = lazyregexp.New(`(?m)^[ \t]*(?:- )?["']?[A-Za-z][\w./-]*["']?[ \t]*:(?:[ \t]|$)`)

// ValuesName matches the endings of YAML files.
var ValuesName = lazyregexp.New(`\.ya?ml$`)
