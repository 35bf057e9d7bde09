package edits

import (
	"cmp"
	"path/filepath"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file finds the edits that only add or remove a whole server, topic or queue. The simulation covers that.

// Parts has the places of the servers, and of the topics and queues, that only one revision has.
type Parts struct{ Servers, Streams []source.Place }

// The keys that say what a block is, and those that tell a server from its peers. The other keys say what it does.
var (
	identifying = source.AnyOf(`apiVersion kind name namespace vhost strimzi\.io/cluster`)
	ofOneServer = lazyregexp.New(`(?i)((broker|node|my|server)[._]?id|name|listeners|ports?|ip\d?|address|volumes|dirs?)$`)
)

// IsIdentifying reports whether an edit only says what a new or removed block is. The bare name of a Compose volume is such a block,
// and its mounts tell the change.
func (e Edit) IsIdentifying() bool {
	entry := e.Entry()
	isBareVolume := entry.Value == "" && entry.unit.kind == resource && slices.Equal(entry.Path, []string{"volumes", entry.unit.name})
	return isBareVolume || (e.Block != "" && identifying.MatchString(entry.Name()))
}

// DropRemoved leaves out the edits that remove some parts. before has all entries of the revision that had them.
func DropRemoved(list []Edit, removed Parts, before []*Entry) []Edit {
	servers, streams := findBlocks(list, removed.Servers, before), findBlocks(list, removed.Streams, before)
	return slices.DeleteFunc(list, func(e Edit) bool {
		isStream := streams[e.block()] && e.Block != fileBlock(e.Entry()) // a script can do more than declare a topic
		return e.New == nil && (isStream || servers[e.block()])
	})
}

// DropAdded leaves out the edits of new parts that name them, or that repeat what the cluster already has.
func DropAdded(list []Edit, added Parts, before, after []*Entry) []Edit {
	type setting struct{ name, value string }
	isKnown := map[setting]bool{}
	for _, e := range before {
		if e.OfCluster {
			isKnown[setting{e.Name(), e.Value}] = true
		}
	}

	servers, streams := findBlocks(list, added.Servers, after), findBlocks(list, added.Streams, after)
	return slices.DeleteFunc(list, func(e Edit) bool {
		switch {
		case e.Old != nil:
			return false
		case servers[e.block()]:
			return isKnown[setting{e.New.Name(), e.New.Value}] || ofOneServer.MatchString(e.New.Name())
		}
		return streams[e.block()] && (e.IsIdentifying() || e.New.IsEmpty || isKnown[setting{e.New.Name(), e.New.Value}])
	})
}

type block struct{ file, name string }

func (e Edit) block() block { return block{e.At.File, e.Block} }

// findBlocks returns the blocks that begin at some places or contain them. A place can be that of a key above the first entry.
func findBlocks(list []Edit, places []source.Place, entries []*Entry) map[block]bool {
	blocks, edited := map[block]bool{}, map[*Entry]Edit{}
	for _, e := range list {
		edited[e.Entry()] = e
	}

	compare := func(e *Entry, at source.Place) int {
		return cmp.Or(cmp.Compare(e.At.File, at.File), cmp.Compare(e.At.Line, at.Line), cmp.Compare(e.At.Col, at.Col))
	}
	sorted := slices.SortedFunc(slices.Values(entries), func(a, b *Entry) int { return compare(a, b.At) })
	for _, at := range places {
		at.File = filepath.Clean(at.File)
		i, _ := slices.BinarySearchFunc(sorted, at, compare)
		if i < len(sorted) && sorted[i].At.File == at.File && edited[sorted[i]].Block != "" {
			blocks[edited[sorted[i]].block()] = true
		}
	}
	return blocks
}
