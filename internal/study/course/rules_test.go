package course_test

import (
	"cmp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/result"
)

// checkRules holds the pictures of a lesson to what a learner takes for granted.
func checkRules(t *testing.T, r *course.Resolved) {
	t.Helper()
	stops := r.Stops
	if r.Opening != nil {
		stops = append([]course.Stop{*r.Opening}, stops...)
		assert.True(t, !r.Changed || r.Opening.System == r.Try.System, "an experiment opens on the cluster that it changes")
	}

	views := slices.DeleteFunc(slices.Clone(stops), func(s course.Stop) bool { return s.Sequence == nil })
	checkLetters(t, views)
	checkOrderOfClusters(t, r.Stops) // the question, like the verdict, shows the cluster that it is about
	for _, s := range slices.CompactFunc(views, func(a, b course.Stop) bool { return a.View == b.View }) {
		checkCommits(t, s.Sequence)
	}
}

// checkLetters requires that, within a cluster, a letter is one message and a message has one letter.
func checkLetters(t *testing.T, views []course.Stop) {
	t.Helper()
	partners := map[[2]string]string{}
	for _, s := range views {
		for i, m := range s.Sequence.Messages {
			letter := result.MessageLetter(i + 1)
			for name, partner := range map[string]string{letter: m.ID, m.ID: letter} {
				key := [2]string{s.System, name}
				if earlier := partners[key]; earlier != "" && earlier != partner {
					t.Errorf("a letter is one message: %s was %s, and is %s in view %s", name, earlier, partner, s.View)
					return
				}
				partners[key] = partner
			}
		}
	}
}

// checkOrderOfClusters requires that a lesson does not return to a cluster. An exhibit shows all of them at once.
func checkOrderOfClusters(t *testing.T, stops []course.Stop) {
	t.Helper()
	var visited []string
	for _, s := range stops {
		if s.Show == "" {
			visited = append(visited, s.System)
		}
	}

	visited = slices.Compact(visited)
	distinct := slices.Compact(slices.Sorted(slices.Values(visited)))
	assert.Len(t, visited, len(distinct), "a cluster is finished before the next begins")
}

// checkCommits requires that a follower or a slave shows a message as committed only once a leader has. It covers every step, because
// the learner can go to each. Mirrors have no commit.
func checkCommits(t *testing.T, s *result.Sequence) {
	t.Helper()
	made := map[commit]bool{}
	for step := -1; step < len(s.Steps); step++ {
		hosts := s.After(step)
		for _, c := range commitsOf(hosts, "leader", "master") {
			made[c] = true
		}

		for _, c := range commitsOf(hosts, "follower", "slave") {
			if !made[c] {
				t.Errorf("a follower shows a commit that its leader has not made: view %s, step %d, %+v", s.Name, step, c)
				return
			}
		}
	}
}

type commit struct{ row, letter string }

// commitsOf returns what the replicas with one of some roles show as committed.
func commitsOf(hosts []result.SequenceHost, roles ...string) (commits []commit) {
	for _, h := range hosts {
		for _, row := range h.Rows {
			for _, cell := range row.Cells {
				if slices.Contains(roles, cmp.Or(row.Role, h.Role)) && cell.State == "" {
					commits = append(commits, commit{row.Name, result.MessageLetter(cell.Message)})
				}
			}
		}
	}
	return commits
}

// checkCardPictures requires that each question of a lesson gets a picture that can be drawn without the lesson's clusters.
func checkCardPictures(t *testing.T, r *course.Resolved) {
	t.Helper()
	for _, card := range r.Cards {
		i, ok := r.PictureFor(card, r.SystemNames())
		assert.True(t, ok && (r.Stops[i].View != "" || r.Stops[i].Show != ""), "%s has no picture", card)
	}
}
