package auditrecord

import (
	"cmp"
	"fmt"
	"slices"
)

// Identity is what tells a cluster from the others of its side of a comparison.
type Identity struct {
	Model, Name            string
	Files, Hosts, Findings []string
	Record                 *Record // nil in audits before 0.4.0
	Source                 Source  // zero in stored audits
}

// sign is something that two clusters can have in common; "" if it is not known.
type sign string

func makeSign(isKnown bool, parts ...any) sign {
	if !isKnown {
		return ""
	}
	return sign(fmt.Sprintln(parts...))
}

// listSigns returns the signs of a cluster, the surest first.
func (c Identity) listSigns() []sign {
	r, system := cmp.Or(c.Record, &Record{}), ""
	if r.Scenario != "" {
		system = r.Scenario + " " + c.Name
	}

	var volumes []VolumeID
	for _, s := range r.Storage {
		volumes = append(volumes, s.Volumes...)
	}

	return []sign{
		makeSign(c.Source.Pair > 0, c.Source.Pair),
		makeSign(c.Source.Path != "", c.Source.Path, system),
		makeSign(r.Digest != "", r.Digest, c.Findings, volumes), // the findings show what no simulation does, such as a missing volume
		makeSign(c.Source.File != "", c.Source.File, system, volumes),
		makeSign(r.Digest != "", r.Digest, c.Findings),
		makeSign(c.Source.File != "", c.Source.File, system),
		makeSign(true, r.Scenario, c.Name),
		makeSign(true, c.Name),
		makeSign(len(c.Files) > 0, c.Files), // a deployment is renamed when another one is added beside it
		makeSign(volumes != nil, volumes),
		makeSign(true, c.Hosts),
		makeSign(true),
	}
}

// Pair returns, for each cluster of the baseline, the index of its counterpart among the new ones, or -1. Of one broker's clusters,
// only those of one side remain without one.
func Pair(before, after []Identity) []int {
	var was, is [][]sign
	for _, c := range before {
		was = append(was, c.listSigns())
	}
	for _, c := range after {
		is = append(is, c.listSigns())
	}

	pairs := slices.Repeat([]int{-1}, len(before))
	for rank := range (Identity{}).listSigns() {
		for i := range before {
			for k := range after {
				isAlike := before[i].Model == after[k].Model && was[i][rank] != "" && was[i][rank] == is[k][rank]
				if isAlike && pairs[i] < 0 && !slices.Contains(pairs, k) {
					pairs[i] = k
				}
			}
		}
	}
	return pairs
}
