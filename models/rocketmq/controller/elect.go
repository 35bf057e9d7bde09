package controller

import "slices"

// elect is DefaultElectPolicy: the old master if it lives, else the living member of the SyncStateSet with the
// newest epoch, the longest log and the smallest priority; members outside of it only with unclean. prefer, if not
// 0, is who alone will do. 0: nobody.
func (s *replicas) elect(g *group, prefer int64) int64 {
	if id := s.among(g, g.state.Set, prefer); id != 0 || !s.unclean {
		return id
	}
	all := make([]int64, len(g.brokers))
	for i := range g.brokers {
		all[i] = g.brokers[i].id
	}
	id := s.among(g, all, prefer)
	if id != 0 && len(g.state.Set) > 0 && s.onUnclean != nil {
		s.onUnclean(g.name)
	}
	return id
}

func (s *replicas) among(g *group, ids []int64, prefer int64) int64 {
	alive := slices.DeleteFunc(slices.Clone(ids), func(id int64) bool { return s.live.get(g.name, id) == nil })
	old := g.state.Master
	switch {
	case len(alive) == 0:
		return 0
	case slices.Contains(alive, old) && (prefer == 0 || prefer == old):
		return old
	case prefer != 0:
		if slices.Contains(alive, prefer) {
			return prefer
		}
		return 0
	}
	best := s.live.get(g.name, alive[0])
	for _, id := range alive[1:] {
		if b := s.live.get(g.name, id); b.better(best) {
			best = b
		}
	}
	return best.id
}

// better compares two candidates; of equals the first one counts.
func (b *broker) better(than *broker) bool {
	switch {
	case b.epoch != than.epoch:
		return b.epoch > than.epoch
	case b.end != than.end:
		return b.end > than.end
	}
	return b.priority < than.priority
}
