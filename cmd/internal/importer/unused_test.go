package importer

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// Whatever a deployment is made of, a further file that adds nothing to it is named, whether it comes first or last.
func TestUnusedFileIsAlwaysNamed(t *testing.T) {
	extras := []File{
		{"extra/dns.tf", []byte(`resource "aws_route53_zone" "shop" {}`)},
		{"extra.tfvars", []byte(`colour = "red"`)},
		{"extra.sh", []byte("#!/bin/sh\necho done\n")},
		{"extra.env", []byte("COLOUR=red\n")},
		{"extra-namespace.yaml", []byte("apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n")},
		{"extra-comment.yaml", []byte("# nothing\n")},
		{"extra-values.yaml", []byte("podLabels: {team: shop}\n")},
		{"extra/compose.yaml", []byte("services: {extra: {image: nginx}}\n")},
		{"extra.properties", []byte("spring.application.name=shop\n")},
	}
	archive, all := deployments(t)
	for i, f := range archive.Files {
		folder, isWant := strings.CutSuffix(f.Name, "/want")
		if !isWant || (i%5 != 0 && !testflag.Exhaustive()) {
			continue
		}
		files := maps.Clone(all)
		maps.DeleteFunc(files, func(name string, _ []byte) bool { return !strings.HasPrefix(name, folder+"/") })
		names, _, _ := strings.Cut(string(f.Data), "\n")
		given, extra := givenFiles(files, folder, names), extras[i%len(extras)]
		extra.Name = path.Join(folder, extra.Name)
		before, _ := Read(given, inFolder(files))
		for _, position := range []int{0, len(given)} {
			after, err := Read(slices.Insert(slices.Clone(given), position, extra), inFolder(files))
			if err == nil && len(before.Clusters) > 0 && before.Scenario(given, "en").String() == after.Scenario(given, "en").String() &&
				len(after.Warnings) >= len(before.Warnings) && // otherwise it supplies values that were reported as missing
				!strings.Contains(warningsOf(after), extra.Name) {
				t.Errorf("%s is not named at position %d", extra.Name, position)
			}
		}
	}
}

func TestFileThatActsThroughVariablesIsUsed(t *testing.T) {
	files := map[string][]byte{
		"main.tf":      []byte(`resource "aws_msk_cluster" "bus" { number_of_broker_nodes = var.n }`),
		"variables.tf": []byte(`variable "n" { default = 6 }`),
		"outputs.tf":   []byte(`output "kafka" { value = 1 }`),
		"bucket.tf":    []byte(`resource "aws_s3_bucket" "kafka" {}`),
		"tuning.tf":    []byte("resource \"aws_instance\" \"kafka\" {\n  user_data = var.script\n}"),
	}
	inv, err := Read(givenFiles(files, "", "main.tf bucket.tf outputs.tf tuning.tf variables.tf"), inFolder(files))
	require.NoError(t, err)
	require.NotContains(t, warningsOf(inv), "variables.tf")
	require.NotContains(t, warningsOf(inv), "outputs.tf")
	for name, conditional := range map[string]bool{"bucket.tf": false, "tuning.tf": true} {
		require.Contains(t, warningsOf(inv), name+":1:1: nothing that is simulated")
		require.Equal(t, conditional, slices.ContainsFunc(inv.Clusters[0].Reading.Unread, func(o Omission) bool { return o.Name == name }))
	}
}

func TestFileThatAGuessCouldReplaceIsUsed(t *testing.T) {
	files := map[string][]byte{
		"hosts":     []byte("[mq]\nbox ansible_host=10.0.0.1\n"),
		"site.yml":  []byte("- {hosts: mq, roles: [rabbitmq]}"),
		"clock.yml": []byte("- {hosts: mq, tasks: [{apt: {name: chrony}}]}"),
		"roles/rabbitmq/tasks/main.yml": []byte(
			"- k8s: {definition: {apiVersion: rabbitmq.com/v1beta1, kind: RabbitmqCluster, metadata: {name: mq}, spec: {replicas: 3}}}"),
	}
	inv, err := Read(givenFiles(files, "", "site.yml clock.yml hosts"), inFolder(files))
	require.NoError(t, err)
	require.Contains(t, warningsOf(inv), "clock.yml:1:1: nothing that is simulated")
	require.Equal(t, 1, strings.Count(warningsOf(inv), "nothing that is simulated"))
}

func TestOneOfTwoEqualFilesIsUsed(t *testing.T) {
	inv, err := Read([]File{{"main.tf", []byte(`resource "aws_msk_cluster" "bus" { number_of_broker_nodes = var.n }`)},
		{"a.tfvars", []byte("n = 6")}, {"b.tfvars", []byte("n = 6")}}, Options{})
	require.NoError(t, err)
	require.Contains(t, warningsOf(inv), "a.tfvars")
	require.NotContains(t, warningsOf(inv), "b.tfvars")
}

func TestRereadingIsLimited(t *testing.T) {
	for n, limited := range map[int]bool{16: false, 40: true} {
		var files []File
		sum := "0"
		for i := range n {
			files = append(files, File{fmt.Sprintf("v%d.tf", i), fmt.Appendf(nil, `locals { v%d = 1 }`, i)})
			sum += fmt.Sprintf(" + local.v%d", i)
		}
		inv, err := Read(append(files, File{"main.tf", []byte(`resource "aws_msk_cluster" "bus" { number_of_broker_nodes = ` + sum + " }")}), Options{})
		require.NoError(t, err)
		require.NotContains(t, warningsOf(inv), "nothing that is simulated")
		require.Equal(t, limited, strings.Contains(warningsOf(inv), "too many files"))
	}
}
