package gate

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file fails a change after which servers no longer find their data. No simulation shows that, because each begins with a new cluster.

// placedVolume is a volume with the place of its server.
type placedVolume struct {
	auditrecord.VolumeID
	at string
}

// compareStorage reports the volumes that no server has any more. Those of removed servers do not count, unless others replace them:
// a smaller cluster, and one without volumes, are judged by their margins.
func (p *clusterPair) compareStorage() {
	problem := Problem{Scenario: p.name.Scenario, System: p.name.System, Class: Regression, Failures: []string{"storage"}}
	var causes []i18n.Text
	for _, role := range []string{"broker", "controller", "zookeeper"} {
		was, before := listVolumes(p.base.Record, role)
		is, after := listVolumes(p.now.Record, role)
		gone, added := dropCommon(was, is)
		if added == nil && after < before {
			continue
		}

		for _, old := range gone {
			name, at, cause := describeLoss(old, added)
			problem.at = cmp.Or(problem.at, at)
			if line := (Run{Scenario: p.name.Scenario, System: "storage." + name, path: p.name.path}).removal(); !slices.Contains(problem.acceptance, line) {
				problem.acceptance, causes = append(problem.acceptance, line), append(causes, cause)
			}
		}
	}

	if causes != nil {
		problem.Why = i18n.Textf("the servers get other storage, so their data is left behind (%s)", abridge(causes, "; "))
		p.Audited = append(p.Audited, problem)
	}
}

// listVolumes returns the volumes of the servers with a role, and the number of servers that have any.
func listVolumes(r *auditrecord.Record, role string) (volumes []placedVolume, servers int) {
	for _, s := range r.Storage {
		if s.Role == role {
			servers += s.Servers
			for _, v := range s.Volumes {
				volumes = append(volumes, placedVolume{v, s.At})
			}
		}
	}
	return volumes, servers
}

// dropCommon returns the volumes that only one side has. Each stands for one of the other side, because hosts have directories of one name.
func dropCommon(was, is []placedVolume) (gone, added []placedVolume) {
	for _, v := range is {
		i := slices.IndexFunc(was, func(old placedVolume) bool {
			return listOwnNames(old.VolumeID, v.VolumeID)+listOwnNames(v.VolumeID, old.VolumeID) == ""
		})
		if i < 0 {
			added = append(added, v)
		} else {
			was = slices.Delete(was, i, i+1)
		}
	}
	return was, added
}

// describeLoss names a volume by what tells it from the new one that is most like it, and words the change. at is the place of that one.
func describeLoss(old placedVolume, added []placedVolume) (name, at string, cause i18n.Text) {
	name = listOwnNames(old.VolumeID, nil)
	if added == nil {
		return name, "", i18n.Textf("%s is removed", name)
	}

	distance := func(v placedVolume) int { return len(listOwnNames(old.VolumeID, v.VolumeID)) }
	next := slices.MinFunc(added, func(a, b placedVolume) int { return distance(a) - distance(b) })
	name = cmp.Or(listOwnNames(old.VolumeID, next.VolumeID), name)
	return name, next.at, i18n.Textf(comma, i18n.Raw(name+" -> "+cmp.Or(listOwnNames(next.VolumeID, old.VolumeID), listOwnNames(next.VolumeID, nil))), next.at)
}

// listOwnNames returns the names of a volume that another cannot have, as KEY=NAME,KEY=NAME.
func listOwnNames(v, other auditrecord.VolumeID) string {
	var names []string
	for _, key := range slices.Sorted(maps.Keys(v)) {
		if !mayBeEqual(v[key], other[key]) {
			names = append(names, key+"="+strings.TrimPrefix(v[key], auditrecord.Unknown+"_")) // Compose prefixes the name of its project
		}
	}
	return strings.Join(names, ",")
}

// mayBeEqual reports whether two names can be the same. If both have unknown parts, those are taken to be the same, or else *_data could be *_new_data.
func mayBeEqual(a, b string) bool {
	if a == b || a == auditrecord.Unknown || b == auditrecord.Unknown {
		return true
	}
	if strings.Contains(b, auditrecord.Unknown) {
		a, b = b, a
	}

	flat := strings.NewReplacer("/", " ") // so that an unknown part can hold several folders
	matches, _ := path.Match(flat.Replace(a), flat.Replace(b))
	return matches && !strings.Contains(b, auditrecord.Unknown)
}
