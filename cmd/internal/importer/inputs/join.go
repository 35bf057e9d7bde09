package inputs

import (
	"path/filepath"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file reads several paths beside each other. An audit that meets a file which may belong to its cluster asks for it,
// so a file that the user then passes has to join that cluster.

// FindAll is Find for several directories, without a limit on their clusters. Each is read by itself, with two exceptions.
// A deployment gets the files that it asks for, if they are passed or lie in another of the directories. And topics, queues or
// clients without a server join each directory's only deployment of their broker. FindAll also returns the passed files that remain.
func FindAll(dirs []string, passed []importer.File, opt importer.Options, memo *Memo) ([]Found, []importer.File) {
	var searches []*search
	for _, dir := range dirs {
		s := newSearch(dir, opt, memo)
		s.readCandidates(unlimited)
		searches = append(searches, s)
	}

	var joined []importer.File
	for _, s := range searches {
		offered := slices.Clone(passed)
		for _, other := range searches {
			if other != s {
				offered = append(offered, other.listParts()...)
			}
		}
		joined = append(joined, s.joinRequested(offered)...)
	}

	isRead := func(f importer.File) bool {
		return slices.ContainsFunc(searches, func(s *search) bool { return s.hasRead(f.Name) })
	}
	rest := slices.DeleteFunc(slices.Clone(passed), isRead)
	if inv, err := memo.Read(rest, opt); err == nil && len(inv.Clusters) > 0 && !slices.ContainsFunc(inv.Clusters, hasServers) {
		if taken := offer(searches, []*deployment{{files: rest, Inventory: *inv}}); len(taken) > 0 {
			rest = nil
		}
	}

	for _, s := range searches {
		s.dropParts(joined)
		for _, parts := range groupByBroker(s.serverless) {
			if len(s.findOwners(parts[0].Clusters[0].Model)) == 0 {
				taken := offer(searches, parts)
				s.serverless = slices.DeleteFunc(s.serverless, func(part *deployment) bool { return slices.Contains(taken, part) })
			}
		}
	}

	var all []Found
	for _, s := range searches {
		s.attachParts()
		all = append(all, s.finish())
	}
	return all, slices.DeleteFunc(rest, isRead)
}

// listParts returns the files of the deployments that define no server.
func (s *search) listParts() (files []importer.File) {
	for _, d := range s.serverless {
		files = append(files, d.files...)
		files = append(files, d.included...)
	}
	return append(files, slices.Concat(s.unplaced...)...)
}

// joinRequested reads each deployment again with the offered files that it asks for, and returns the files that were taken.
func (s *search) joinRequested(offered []importer.File) (taken []importer.File) {
	for _, d := range s.deployments {
		for { // a file that has joined can name another one
			requested := slices.DeleteFunc(slices.Clone(offered), func(f importer.File) bool { return !d.asksFor(f.Name) })
			if len(requested) == 0 || !s.extend(d, requested) {
				break
			}
			taken = append(taken, requested...)
		}
	}
	return taken
}

// asksFor reports whether a deployment has left a nearby file unread, or has missed a file of that name.
func (d *deployment) asksFor(name string) bool {
	isAbout := func(o importer.Omission) bool {
		isNeighbour := isSameFile(o.At.File, name)
		isMissed := filepath.Base(o.Name) == filepath.Base(name) && filepath.Base(o.Name) != filepath.Base(o.At.File)
		return isNeighbour || isMissed
	}
	return !d.hasRead(name) && slices.ContainsFunc(d.Clusters, func(c *importer.Cluster) bool { return slices.ContainsFunc(c.Reading.Unread, isAbout) })
}

func (d *deployment) hasRead(name string) bool {
	return slices.ContainsFunc(d.Clusters[0].Reading.Files, func(read string) bool { return isSameFile(read, name) })
}

func (s *search) hasRead(name string) bool {
	return slices.ContainsFunc(s.deployments, func(d *deployment) bool { return d.hasRead(name) })
}

// dropParts forgets the parts whose files have joined a cluster, so that no cluster is invented for them and they are not listed as unread.
func (s *search) dropParts(joined []importer.File) {
	hasJoined := func(f importer.File) bool {
		return slices.ContainsFunc(joined, func(other importer.File) bool { return isSameFile(other.Name, f.Name) })
	}

	s.serverless = slices.DeleteFunc(s.serverless, func(d *deployment) bool {
		cited := citedFiles(d.Clusters)
		remains := func(f importer.File) bool { return !hasJoined(f) && slices.Contains(cited, f.Name) }
		whole := slices.Concat(d.files, d.included)
		return slices.ContainsFunc(whole, hasJoined) && !slices.ContainsFunc(whole, remains)
	})
	for i, files := range s.unplaced {
		s.unplaced[i] = slices.DeleteFunc(files, hasJoined)
	}
	s.unplaced = slices.DeleteFunc(s.unplaced, func(files []importer.File) bool { return len(files) == 0 })
	s.strays = slices.DeleteFunc(s.strays, func(name string) bool { return hasJoined(importer.File{Name: name}) })
}

// offer adds parts of one broker to each directory's only deployment of that broker, and returns those that were taken.
func offer(searches []*search, parts []*deployment) (taken []*deployment) {
	for _, s := range searches {
		if owners := s.findOwners(parts[0].Clusters[0].Model); len(owners) == 1 {
			taken = append(taken, s.join(owners[0], parts)...)
		}
	}
	return taken
}

// isSameFile compares the names first, because an absolute path costs a system call.
func isSameFile(a, b string) bool {
	return filepath.Base(a) == filepath.Base(b) && source.SameFile(a, b)
}
