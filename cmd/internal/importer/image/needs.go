package image

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// fileOption matches the options of a JVM that name a file without which it does not start the server.
var fileOption = lazyregexp.New(`(?:-javaagent:|auth\.login\.config=)(/[^\s="']+)`)

// fileSetting matches the settings that name such a file.
var fileSetting = lazyregexp.New(`ssl\.(key|trust)store\.location$|^(ssl_options|management\.ssl)\.(cacert|cert|key)file$`)

// NamedFiles returns the files that the server needs at its start, each as the value of what names it.
func (s *Server) NamedFiles() (out source.Items) {
	for _, it := range s.Env {
		for _, found := range fileOption.FindAllStringSubmatch(it.Value, -1) {
			out = append(out, source.Item{Name: it.Name, Value: found[1], At: it.At})
		}
		if it.Name == "KAFKA_SSL_KEYSTORE_FILENAME" && s.Preset.Name != "" && s.Preset.Prefix == "KAFKA_" {
			out = append(out, source.Item{Name: it.Name, Value: "/etc/kafka/secrets/" + it.Value, At: it.At})
		}
	}
	for _, it := range s.Machine.Items {
		it.Value = source.Unquoted(strings.TrimSpace(it.Value))
		if fileSetting.MatchString(it.Name) && path.IsAbs(it.Value) {
			out = append(out, it)
		}
	}
	for _, m := range s.Mounts { // Docker mounts a new folder in place of a missing file
		if name := path.Base(m.Target); name == "enabled_plugins" || name == ".erlang.cookie" {
			out = append(out, source.Item{Name: name, Value: m.Target, At: m.At})
		}
	}
	out = append(out, s.impliedKeystore()...)
	return out
}

// impliedKeystore returns the keystore that an image's script demands for a TLS listener, although no setting has its path.
func (s *Server) impliedKeystore() source.Items {
	if it := s.Env.Find("KAFKA_SSL_KEYSTORE_FILENAME"); it != nil && s.Machine.FormatsItself &&
		strings.Contains(s.Machine.Items.Get("advertised.listeners"), "SSL://") {
		return source.Items{{Name: it.Name, Value: "/etc/kafka/secrets/" + it.Value, At: it.At}}
	}
	protocols := "," + strings.ReplaceAll(s.Machine.Items.Get("listener.security.protocol.map"), "SASL_", "")
	if s.Preset.Name != "bitnami/kafka" || !slices.ContainsFunc(deployment.ListenersOf(s.Machine.Items.Get("listeners")), func(l deployment.Listener) bool {
		name := strings.TrimPrefix(l.Name, "SASL_")
		return strings.Contains(protocols, ","+name+":SSL") || (protocols == "," && name == "SSL")
	}) {
		return nil
	}
	it, file := *s.Machine.Items.Find("listeners"), "/certs/kafka.keystore."+strings.ToLower(cmp.Or(s.Env.Get("KAFKA_TLS_TYPE"), "jks"))
	it.Value = "/bitnami/kafka/config" + file
	for _, folder := range []string{"/opt/bitnami/kafka/conf", "/opt/bitnami/kafka/config"} {
		if s.MountAt(folder+file) != nil {
			it.Value = folder + file
		}
	}
	return source.Items{it}
}
