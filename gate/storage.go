package gate

import (
	"cmp"
	"maps"
	"slices"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
)

// This file fails a change after which servers no longer find their data, or have less room for it. No simulation shows that,
// because each begins with a new cluster.
//
// The importer finds the addresses (auditrecord.VolumeID). Commands that keep the data, such as docker compose -p and terraform state mv,
// are in no file, so the user accepts such a change. Only compare --against knows the folders of Compose projects: two stored audits may
// be of copies in different folders.

// placedVolume is a volume with its size, if that is known, and the place of its server.
type placedVolume struct {
	auditrecord.VolumeID
	size, at string
}

// owner is a server that both sides have, the other servers of a role, or the resource of a topic or queue.
// Those others count together, because a server that is renamed or replaced can take over the volumes of its predecessor.
type owner struct{ role, name string }

// holding is the volumes of an owner, and the number of its servers that have any.
type holding struct {
	volumes []placedVolume
	servers int
}

// groupStorage returns the holdings of one side.
func groupStorage(r, other *auditrecord.Record) map[owner]holding {
	isShared := map[owner]bool{}
	for _, s := range other.Storage {
		isShared[owner{s.Role, s.Owner}] = true
	}

	all := map[owner]holding{}
	for _, s := range r.Storage {
		o := owner{s.Role, s.Stream}
		if s.Owner != "" && isShared[owner{s.Role, s.Owner}] {
			o.name = s.Owner
		}

		h := all[o]
		h.servers += s.Servers
		sizes := slices.Concat(s.Sizes, make([]string, len(s.Volumes)))
		for i, v := range s.Volumes {
			h.volumes = append(h.volumes, placedVolume{v, sizes[i], s.At})
		}
		all[o] = h
	}
	return all
}

// compareStorage reports the volumes that their servers no longer have, or else the topics and queues whose resources are replaced.
// It also reports the volumes that shrink.
func (p *clusterPair) compareStorage() {
	was, is := groupStorage(p.base.Record, p.now.Record), groupStorage(p.now.Record, p.base.Record)
	var servers, resources []owner
	for _, o := range slices.SortedFunc(maps.Keys(was), func(a, b owner) int { return cmp.Or(cmp.Compare(a.role, b.role), cmp.Compare(a.name, b.name)) }) {
		if o.role != auditrecord.Resource {
			servers = append(servers, o)
		} else if p.base.Record.Declared[o.name] {
			resources = append(resources, o)
		}
	}

	if problem, causes := p.findLosses(servers, was, is); causes != nil {
		problem.Why = i18n.Textf("the servers get other storage, so their data is left behind (%s)", abridge(causes, "; "))
		p.Audited = append(p.Audited, problem)
	} else if problem, causes := p.findLosses(resources, was, is); causes != nil {
		why := i18n.Textf("the resource is replaced, so the operator or Terraform deletes the messages (%s)", abridge(causes, "; "))
		problem.Why = qualify(why, problem.Topics)
		p.Audited = append(p.Audited, problem)
	}
	p.compareSizes(servers, was, is)
}

// diskSize is the key of a volume's size, among those of the hardware.
const diskSize = "disk.size"

// compareSizes fails a volume that shrinks. Kubernetes and AWS cannot do that in place, and no file says how full the volume is.
func (p *clusterPair) compareSizes(servers []owner, was, is map[owner]holding) {
	var keys []Difference
	for _, o := range servers {
		kept, _, _ := pairVolumes(was[o].volumes, is[o].volumes)
		for _, v := range kept {
			before, _ := models.ParseSize(v.was.size) // zero if it is not known
			after, _ := models.ParseSize(v.is.size)
			if 0 < after && after < before {
				keys = sliceutil.AppendNew(keys, Difference{Scenario: p.name.Scenario, Key: p.name.System + "." + diskSize, Base: v.was.size, New: v.is.size,
					at: cmp.Or(p.now.Source.Lines[diskSize], v.is.at), path: p.name.path})
			}
		}
	}

	p.hasSmallerVolume = keys != nil
	if p.hasSmallerVolume {
		why := i18n.T("a volume shrinks, so it has to be replaced, and may no longer hold its data")
		p.report(Problem{Class: Regression, Failures: []string{"smaller-volume"}, Why: why}, keys)
	}
}

// findLosses returns a problem without its sentence, and a cause for each of its lines. The volumes of removed servers do not count, unless
// others replace them: a smaller cluster, and one without volumes, are judged by their margins. compareManaged judges removed resources.
func (p *clusterPair) findLosses(owners []owner, was, is map[owner]holding) (problem Problem, causes []i18n.Text) {
	problem = Problem{Scenario: p.name.Scenario, System: p.name.System, Class: Regression, Failures: []string{"storage"}}
	for _, o := range owners {
		_, gone, added := pairVolumes(was[o].volumes, is[o].volumes)
		if len(gone) == 0 || (added == nil && is[o].servers < was[o].servers) {
			continue
		}
		if o.role == auditrecord.Resource {
			problem.Topics = append(problem.Topics, o.name)
		}

		for _, old := range gone {
			name, at, cause := describeLoss(old, added)
			problem.at = cmp.Or(problem.at, at)
			if line := (Run{Scenario: p.name.Scenario, System: "storage." + name, path: p.name.path}).removal(); !slices.Contains(problem.acceptance, line) {
				problem.acceptance, causes = append(problem.acceptance, line), append(causes, cause)
			}
		}
	}
	return problem, causes
}

// keptVolume is a volume on both sides.
type keptVolume struct{ was, is placedVolume }

// pairVolumes returns the volumes of both sides, and those that only one has. Each stands for one of the other side, because hosts have
// directories of one name.
func pairVolumes(was, is []placedVolume) (kept []keptVolume, gone, added []placedVolume) {
	gone = slices.Clone(was)
	for _, v := range is {
		i := slices.IndexFunc(gone, func(old placedVolume) bool { return listChangedKeys(old.VolumeID, v.VolumeID) == nil })
		if i < 0 {
			added = append(added, v)
		} else {
			kept = append(kept, keptVolume{gone[i], v})
			gone = slices.Delete(gone, i, i+1)
		}
	}
	return kept, gone, added
}

// describeLoss names a volume by what tells it from the new one that is most like it, and words the change. at is the place of that one.
func describeLoss(old placedVolume, added []placedVolume) (name, at string, cause i18n.Text) {
	whole := func(v placedVolume) string { return spellNames(v.VolumeID, listChangedKeys(v.VolumeID, nil)) }
	if added == nil {
		return whole(old), "", i18n.Textf("%s is removed", whole(old))
	}

	distance := func(v placedVolume) int {
		keys := slices.DeleteFunc(listChangedKeys(old.VolumeID, v.VolumeID), auditrecord.IsQualifier)
		return len(spellNames(old.VolumeID, keys))
	}
	next := slices.MinFunc(added, func(a, b placedVolume) int { return distance(a) - distance(b) })
	keys := listChangedKeys(old.VolumeID, next.VolumeID)
	name = cmp.Or(spellNames(old.VolumeID, keys), whole(old))
	return name, next.at, i18n.Textf(comma, i18n.Raw(name+" -> "+cmp.Or(spellNames(next.VolumeID, keys), whole(next))), next.at)
}
