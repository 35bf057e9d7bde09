package gate

import (
	"cmp"
	"maps"
	"slices"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file fails a change after which servers no longer find their data. No simulation shows that, because each begins with a new cluster.
// The importer finds the addresses (auditrecord.VolumeID). Commands that keep the data, such as docker compose -p and terraform state mv,
// are in no file, so the user accepts such a change. Only compare --against knows the folders of Compose projects: two stored audits may
// be of copies in different folders.

// placedVolume is a volume with the place of its server.
type placedVolume struct {
	auditrecord.VolumeID
	at string
}

// owner is a role of servers, or the resource of a topic or queue.
type owner struct{ role, stream string }

// holding is the volumes of an owner, and the number of its servers that have any.
type holding struct {
	volumes []placedVolume
	servers int
}

func groupStorage(r *auditrecord.Record) map[owner]holding {
	all := map[owner]holding{}
	for _, s := range r.Storage {
		h := all[owner{s.Role, s.Stream}]
		h.servers += s.Servers
		for _, v := range s.Volumes {
			h.volumes = append(h.volumes, placedVolume{v, s.At})
		}
		all[owner{s.Role, s.Stream}] = h
	}
	return all
}

// compareStorage reports the volumes that no server has any more, or else the topics and queues whose resources are replaced.
func (p *clusterPair) compareStorage() {
	was, is := groupStorage(p.base.Record), groupStorage(p.now.Record)
	servers := []owner{{role: "broker"}, {role: "controller"}, {role: "zookeeper"}}
	var resources []owner
	for _, name := range slices.Sorted(maps.Keys(p.base.Record.Declared)) {
		if p.base.Record.Declared[name] {
			resources = append(resources, owner{auditrecord.Resource, name})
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
}

// findLosses returns a problem without its sentence, and a cause for each of its lines. The volumes of removed servers do not count, unless
// others replace them: a smaller cluster, and one without volumes, are judged by their margins. compareManaged judges removed resources.
func (p *clusterPair) findLosses(owners []owner, was, is map[owner]holding) (problem Problem, causes []i18n.Text) {
	problem = Problem{Scenario: p.name.Scenario, System: p.name.System, Class: Regression, Failures: []string{"storage"}}
	for _, o := range owners {
		gone, added := dropCommon(was[o].volumes, is[o].volumes)
		if len(gone) == 0 || (added == nil && is[o].servers < was[o].servers) {
			continue
		}
		if o.stream != "" {
			problem.Topics = append(problem.Topics, o.stream)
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

// dropCommon returns the volumes that only one side has. Each stands for one of the other side, because hosts have directories of one name.
func dropCommon(was, is []placedVolume) (gone, added []placedVolume) {
	for _, v := range is {
		i := slices.IndexFunc(was, func(old placedVolume) bool { return listChangedKeys(old.VolumeID, v.VolumeID) == nil })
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
