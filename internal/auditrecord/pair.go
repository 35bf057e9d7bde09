package auditrecord

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
)

// sign is something that two clusters can have in common; "" if it is not known.
type sign string

func makeSign(isKnown bool, parts ...any) sign {
	if !isKnown {
		return ""
	}
	return sign(fmt.Sprintln(parts...))
}

// listSigns returns what tells a cluster from the others of its side, the surest sign first.
func (c *Cluster) listSigns() []sign {
	r := cmp.Or(c.Record, &Record{}) // audits before 0.4.0 have none
	system := ""
	if r.Scenario != "" {
		system = r.Scenario + " " + c.Name
	}

	addresses, volumes, projects := r.listAddresses()

	var hosts, findings []string
	for _, h := range c.Hosts {
		hosts = append(hosts, h.Name)
	}
	for _, f := range c.Findings {
		findings = append(findings, f.ID)
	}

	return []sign{
		makeSign(c.Source.Pair > 0, c.Source.Pair),
		makeSign(c.Source.Path != "", c.Source.Path, system),
		makeSign(r.Digest != "", r.Digest, findings, addresses), // the findings show what no simulation does, such as a missing volume
		makeSign(c.Source.File != "", c.Source.File, system, volumes),
		makeSign(projects != nil, projects, volumes),
		makeSign(r.Digest != "", r.Digest, findings),
		makeSign(c.Source.File != "", c.Source.File, system),
		makeSign(true, r.Scenario, c.Name),
		makeSign(true, c.Name),
		makeSign(len(c.Reading.Files) > 0, c.Reading.Files), // a deployment is renamed when another one is added beside it
		makeSign(volumes != nil, volumes),
		makeSign(true, hosts),
		makeSign(true),
	}
}

// listAddresses returns the servers' volumes with and without their qualifiers, and the Compose projects among those.
func (r *Record) listAddresses() (whole, unqualified []VolumeID, projects []string) {
	for _, s := range r.Storage {
		if s.Role == Resource {
			continue
		}
		for _, v := range s.Volumes {
			names := maps.Clone(v)
			maps.DeleteFunc(names, func(key, _ string) bool { return IsQualifier(key) })
			whole, unqualified = append(whole, v), append(unqualified, names)
			if v[Project] != "" {
				projects = append(projects, v[Project])
			}
		}
	}
	return whole, unqualified, projects
}

// Unpaired stands in the result of Pair for a cluster without a counterpart.
const Unpaired = -1

// Pair returns, for each cluster of the baseline, the index of its counterpart among the new ones, or Unpaired. Of one broker's clusters,
// only those of one side remain without one.
func Pair(before, after []*Cluster) []int {
	var was, is [][]sign
	for _, c := range before {
		was = append(was, c.listSigns())
	}
	for _, c := range after {
		is = append(is, c.listSigns())
	}

	pairs := slices.Repeat([]int{Unpaired}, len(before))
	for rank := range new(Cluster).listSigns() {
		for i := range before {
			for k := range after {
				isAlike := before[i].Model == after[k].Model && was[i][rank] != "" && was[i][rank] == is[k][rank]
				if isAlike && pairs[i] == Unpaired && !slices.Contains(pairs, k) {
					pairs[i] = k
				}
			}
		}
	}
	return pairs
}
