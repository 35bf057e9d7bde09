package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestModulesThatTerraformRejects(t *testing.T) {
	const cluster, call = "resource \"aws_msk_cluster\" \"a\" {\nnumber_of_broker_nodes = 3\n}\n", "module \"m\" {\nsource = \"./m\"\n"
	for other, want := range map[string]string{
		cluster:                                     "aws_msk_cluster.a: this is also declared at other.tf:1:1",
		"locals {":                                  "other.tf:1:8: this file of the module is not valid",
		"locals { a = var.b }":                      "var.b: no file of the module declares this",
		"locals { a = data.aws_vpc.b.id }":          "data.aws_vpc.b: no file",
		"locals { a = aws_msk_cluster.a.id }":       "",
		"locals { a = [for my_x in [] : my_x.id] }": "",
		"resource \"a_b\" \"c\" {\ndynamic \"my_x\" {\ncontent { a = my_x.value }\n}\n}": "",
		call + "}":                     "size: the call lacks this required argument",
		call + "size = 1\nzone = 2\n}": "zone: the called module has no such variable",
		call + "size = 1\n}":           "",
	} {
		_, notes := importedFrom(t, "msk.tf", cluster, "other.tf", other, "m/main.tf", `variable "size" {}`)
		require.Contains(t, notes, want, other)
		if want == "" {
			require.NotContains(t, notes, "rejects", other)
		}
	}
	_, notes := importedFrom(t, "msk.tf", cluster, "override.tf", cluster)
	require.NotContains(t, notes, "rejects")
}
