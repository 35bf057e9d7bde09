package helm

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file turns the values of bjw-s's general chart app-template, from its version 2, into the workloads that it
// renders.

// appTemplate reads a release of app-template. It reports whether the values are those of that chart.
func (r *Reader) appTemplate(rel deployment.Release) bool {
	values := cmp.Or(rel.Values.Get("app-template"), rel.Values)
	controllers := slices.DeleteFunc(slices.Clone(values.Pairs("controllers")), func(k source.Key) bool { return len(k.Value.Pairs("containers")) == 0 })
	name := cmp.Or(source.PlainName(rel.Hint), "app")
	for _, k := range values.Pairs("configMaps") {
		if len(controllers) > 0 {
			r.manifests.Add(source.Object(k.At, "apiVersion", "v1", "kind", "ConfigMap", "metadata",
				source.Object(k.At, "name", name+"-"+k.Name), "data", k.Value.Get("data")))
		}
	}
	for _, controller := range controllers {
		spec, at := controller.Value, controller.At
		volumes, claims, mounts := r.appVolumes(values, name, controller)
		describe := func(section string) (out []*source.Tree) {
			for _, k := range spec.Pairs(section) {
				env := k.Value.Items("env")
				for _, v := range k.Value.Pairs("env") {
					if v.Value.Kind == source.Scalar {
						env = append(env, source.Object(v.At, "name", v.Name, "value", v.Value))
					} else {
						env = append(env, source.Object(v.At, "name", v.Name, "valueFrom", cmp.Or(v.Value.Get("valueFrom"), v.Value)))
					}
				}
				out = append(out,
					k.Value.Overlay(source.Object(k.At, "name", k.Name, "image", imageIn(k.Value), "env", env, "volumeMounts", slices.Concat(mounts[""], mounts[k.Name]),
						"command", k.Value.Get("command").Scalars(), "args", k.Value.Get("args").Scalars())))
			}
			return out
		}
		kind := cmp.Or(map[string]string{"statefulset": "StatefulSet", "daemonset": "DaemonSet", "job": "Job", "cronjob": "Job"}[spec.Str("type")], "Deployment")
		pod := source.Object(at).Overlay(values.Get("defaultPodOptions")).Overlay(spec.Get("pod")).
			Overlay(source.Object(at, "containers", describe("containers"), "initContainers", describe("initContainers"), "volumes", volumes))
		if spec.Str("enabled") != "false" {
			r.manifests.Add(source.Object(at, "apiVersion", "apps/v1", "kind", kind, "metadata",
				source.Object(at, "name", map[bool]string{true: name, false: controller.Name}[controller.Name == "main"]),
				"spec", source.Object(at, "replicas", spec.Get("replicas"), "volumeClaimTemplates", claims, "template", source.Object(at, "spec", pod))))
		}
	}
	return len(controllers) > 0
}

// appVolumes returns the volumes and claim templates of a controller of app-template, and the mounts by container; those
// of all containers have the key "".
func (r *Reader) appVolumes(values *source.Tree, release string, controller source.Key) (volumes, claims []*source.Tree, mounts map[string][]*source.Tree) {
	mounts = map[string][]*source.Tree{}
	mountAll := func(name string, spec *source.Tree, advanced []source.Key) {
		own := append([]source.Key{{Value: spec.Get("globalMounts")}}, advanced...)
		if !spec.Has("globalMounts") && !spec.Has("advancedMounts") {
			own[0].Value = &source.Tree{Kind: source.List, List: []*source.Tree{source.Object(spec.At, "path", "/"+name)}}
		}
		for _, k := range own {
			for _, m := range k.Value.Items() {
				mounts[k.Name] = append(mounts[k.Name], source.Object(m.At, "name", name, "mountPath", m.Get("path"), "subPath", m.Get("subPath")))
			}
		}
	}
	for _, k := range values.Pairs("persistence") {
		spec := k.Value
		if spec.Str("enabled") == "false" {
			continue
		}
		kind, sourceName := cmp.Or(spec.Str("type"), "persistentVolumeClaim"), source.Object(k.At, "claimName", spec.Get("existingClaim"), "name", spec.Get("name"))
		if own := cmp.Or(spec.Str("identifier"), cmp.Or(values.Pairs("configMaps")...).Name); kind == "configMap" &&
			own != "" && r.manifests.ConfigMap(nil, spec.Str("name")) == nil {
			sourceName = source.Object(k.At, "name", release+"-"+own)
		}
		volumes = append(volumes, source.Object(k.At, "name", k.Name, kind, sourceName))
		mountAll(k.Name, spec, spec.Pairs("advancedMounts", controller.Name))
	}
	for _, claim := range controller.Value.Items("statefulset", "volumeClaimTemplates") {
		claims = append(claims, source.Object(claim.At, "metadata", source.Object(claim.At, "name", claim.Get("name")),
			"spec", source.Nested([]string{"resources", "requests", "storage"}, claim.Get("size"))))
		mountAll(claim.Str("name"), claim, claim.Pairs("advancedMounts"))
	}
	return volumes, claims, mounts
}
