package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// This file has the files for one environment, which a tool reads only if its command names them.

var (
	withTfvars = files{
		"main.tf": "variable \"size\" { default = 3 }\nvariable \"tag\" {}\nlocals { brokers = var.size }\n" +
			strings.Replace(mskShop, "= 3", "= local.brokers", 1) +
			"resource \"docker_container\" \"web\" {\n  image = \"nginx:${var.tag}\"\n}\n",
		"terraform.tfvars": "tag = \"1\"\n", "env/prod.tfvars": "tag = \"two\"\nsize = 6\n", "env/dev.tfvars": "size = 3\n",
	}
	withEnvFile = files{
		"compose.yml": strings.Replace(withVolume, "4.1", "${BUS:-4.1}", 1) +
			"    environment: {RABBITMQ_DEFAULT_PASS: '${PASSWORD}'}\n  web:\n    image: nginx:${TAG}\n",
		".env.production": "TAG=two\nBUS=4.2\nPASSWORD=one\n",
	}
	withProfile = files{
		"compose.yml": withVolume, "app/application.yml": "spring: {application: {name: shop}}\n",
		"app/application-prod.yml": "server: {port: two}\nspring:\n  rabbitmq:\n    host: one\n    publisher-confirm-type: correlated\n",
	}
)

func TestTheFileOfAnEnvironment(t *testing.T) {
	const (
		tfvars  = `prod.tfvars has changed: .* pass it and \S*\*\.tf in place of a directory`
		envFile = `.env.production has changed: .* pass it and compose.yml in place of a directory`
		profile = `application(-prod)?.yml has changed: .* use --profile prod`
	)
	called := files{"m/main.tf": withTfvars["main.tf"], "prod.tfvars": "web = \"two\"\nnodes = 6\n",
		"main.tf": "variable \"nodes\" {}\nvariable \"web\" {}\nmodule \"m\" {\n  source = \"./m\"\n  size = var.nodes\n  tag = var.web\n}\n"}
	beside := files{"tf/main.tf": withTfvars["main.tf"], "env/prod.tfvars": withTfvars["env/prod.tfvars"], "other/main.tf": "locals {}\n",
		"other/prod.tfvars": "size = 9\n"}
	shared := files{"compose.yml": withVolume + "    env_file: .env\n", ".env": "RABBITMQ_NODENAME=a\nTAG=1\n",
		".env.production": "RABBITMQ_NODENAME=one\nTAG=two\n"}
	passedOn := withEnvFile.Adding(files{"compose.yml": withVolume + "    environment: [BUS]\n"})
	document := files{"compose.yml": withVolume,
		"application.yml": "spring: {application: {name: shop}}\n---\nspring.config.activate.on-profile: prod\n" + withProfile["app/application-prod.yml"]}
	placeholder := withProfile.Adding(files{"app/application.yml": "spring.rabbitmq.listener.simple.prefetch: ${shop.ahead:5}\n",
		"app/application-prod.yml": "shop: {ahead: 7}\n"})

	for name, c := range map[string]struct {
		start     files
		old, text string
		want      string // "" if it passes
	}{
		"a variable of the cluster":   {withTfvars, "size = 6", "size = 9", tfvars},
		"one of an application":       {withTfvars, "two", "three", ""},
		"a removed one":               {withTfvars, "size = 6", "", "prod.tfvars was not read, and"},
		"an argument of a module":     {called, "= 6", "= 9", tfvars},
		"another argument":            {called, "two", "three", ""},
		"a folder beside the module":  {beside, "= 6", "= 12", tfvars},
		"the file of another module":  {beside, "= 9", "= 12", ""},
		"a variable of the broker":    {withEnvFile, "4.2", "3.13", envFile},
		"one of another service":      {withEnvFile, "two", "three", ""},
		"a password":                  {withEnvFile, "=one", "=three", ""},
		"one that is passed on":       {passedOn, "4.2", "3.13", envFile},
		"one of an env_file":          {shared, "=one", "=three", envFile},
		"another one of an env_file":  {shared, "two", "three", ""},
		"a setting of a profile":      {withProfile, "correlated", "none", profile},
		"its address and its port":    {withProfile.Replacing("two", "one"), "one", "three", ""},
		"a document of a profile":     {document, "correlated", "none", profile},
		"another key of the document": {document, "two", "three", ""},
		"a placeholder":               {placeholder, "7", "9", profile},
		"a profile of two clusters":   {withProfile.Adding(files{"dev/compose.yml": withVolume}), "correlated", "none", "has changed"},
	} {
		t.Run(name, func(t *testing.T) {
			testflag.OneIn(t, 4)
			t.Chdir(filetree.NewRepository(t, c.start))
			edited := c.start.Replacing(c.old, c.text)
			require.NotEqual(t, c.start, edited)
			edited.Write(t, ".")
			if c.want == "" {
				requireGate(t, "HEAD .", codeOK, "^OK")
				return
			}

			verdict := requireGate(t, "HEAD .", codeFail, `^INCOMPLETE: .*\n.*`+c.want)
			require.NotContains(t, verdict, "nothing that is simulated")
			acceptPrinted(t, verdict)
			requireGate(t, "HEAD .", codeOK, "accepted")
		})
	}
}

func TestFollowingTheVerdictJudgesTheFile(t *testing.T) {
	testflag.Long(t)
	container := files{"env/prod.tfvars": "tag = \"4.2\"\n", "main.tf": "variable \"tag\" { default = \"4.0\" }\n" +
		"resource \"docker_container\" \"mq\" {\n  image = \"rabbitmq:${var.tag}\"\n}\n"}

	for args, c := range map[string]struct {
		start           files
		old, text, want string
	}{
		"main.tf env/prod.tfvars":     {container, "4.2", "4.1", `version 4.2 -> 4.1`},
		"compose.yml .env.production": {withEnvFile, "4.2", "4.0", `version 4.2 -> 4.0`},
		". --profile prod":            {withProfile, "correlated", "none", `confirms`},
	} {
		t.Run(args, func(t *testing.T) {
			c.start = c.start.Replacing("hostname: mq\n", "hostname: mq\n    cpus: 0.02\n")
			t.Chdir(filetree.NewRepository(t, c.start))
			c.start.Replacing(c.old, c.text).Write(t, ".")

			_, verdict := runInProcess("compare -q -v --rate 1 --against HEAD " + args)
			require.Regexp(t, c.want, verdict)
			require.NotContains(t, verdict, "has changed")
		})
	}
}

func TestTheFormerNameOfVariableFilesIsStillIgnored(t *testing.T) {
	t.Chdir(filetree.NewRepository(t, withTfvars))
	withTfvars.Replacing("size = 6", "size = 9").Write(t, ".")
	requireGate(t, "HEAD . --ignore unread:-var-file", codeOK, "^OK")
	requireGate(t, "HEAD . --ignore unread:prod.tfvars", codeOK, "^OK")
	requireGate(t, "HEAD . --ignore unread:dev.tfvars", codeFail, "^INCOMPLETE")
}
