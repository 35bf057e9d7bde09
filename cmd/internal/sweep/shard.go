package sweep

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Shard is one of several machines that share a sweep: unit i belongs to shard i mod Of. The zero value is all of it.
type Shard struct{ Index, Of int } // Index counts from 0

func (s Shard) has(i int) bool { return s.Of <= 1 || i%s.Of == s.Index }

// String writes it as --shard takes it, from 1.
func (s Shard) String() string { return fmt.Sprintf("%d/%d", s.Index+1, max(1, s.Of)) }

// ParseShard reads i/n, i from 1; auto/n and auto take the index, and without n the number too, from the variables
// that batch systems set: JOB_COMPLETION_INDEX (Kubernetes Indexed Job; the number of completions is in no variable, so
// it wants auto/n), SLURM_ARRAY_TASK_ID with _MIN, _STEP and _COUNT, CI_NODE_INDEX and CI_NODE_TOTAL (GitLab),
// BUILDKITE_PARALLEL_JOB and _COUNT, CIRCLE_NODE_INDEX and _TOTAL.
func ParseShard(text string, env func(string) string) (Shard, error) {
	first, last, cut := strings.Cut(text, "/")
	of := 0
	if cut {
		n, err := strconv.Atoi(last)
		if err != nil || n < 1 {
			return Shard{}, i18n.Errorf("%q: expected I/N, such as 2/8", text)
		}
		of = n
	}
	if first == "auto" {
		s, from, err := shardOf(env)
		if err != nil {
			return Shard{}, err
		}
		if of > 0 {
			s.Of = of
		}
		if s.Of < 1 {
			return Shard{}, i18n.Errorf("%s does not specify the number of shards; use auto/N", from)
		}
		return s.checked(from)
	}
	i, err := strconv.Atoi(first)
	if err != nil || !cut {
		return Shard{}, i18n.Errorf("%q: expected auto or I/N, such as 2/8", text)
	}
	return Shard{i - 1, of}.checked(text)
}

func (s Shard) checked(from string) (Shard, error) {
	if s.Index < 0 || s.Index >= s.Of {
		return Shard{}, i18n.Errorf("%s: there is no shard %d of %d", from, s.Index+1, s.Of)
	}
	return s, nil
}

// batch are the variables of batch systems: the index, the first index, the number, the distance of two indexes.
var batch = []struct{ index, first, of, step string }{
	{"JOB_COMPLETION_INDEX", "0", "", ""},
	{"SLURM_ARRAY_TASK_ID", "SLURM_ARRAY_TASK_MIN", "SLURM_ARRAY_TASK_COUNT", "SLURM_ARRAY_TASK_STEP"},
	{"BUILDKITE_PARALLEL_JOB", "0", "BUILDKITE_PARALLEL_JOB_COUNT", ""},
	{"CIRCLE_NODE_INDEX", "0", "CIRCLE_NODE_TOTAL", ""},
	{"CI_NODE_INDEX", "1", "CI_NODE_TOTAL", ""},
}

func shardOf(env func(string) string) (s Shard, from string, err error) {
	for _, b := range batch {
		text := env(b.index)
		if text == "" {
			continue
		}
		first, err := strconv.Atoi(b.first)
		if err != nil {
			if first, err = strconv.Atoi(env(b.first)); err != nil {
				return s, b.index, i18n.Errorf("%s is set, but %s is not a number", b.index, b.first)
			}
		}
		i, err := strconv.Atoi(text)
		if err != nil {
			return s, b.index, i18n.Errorf("%s=%s is not a number", b.index, text)
		}
		s.Index = i - first
		if step, err := strconv.Atoi(env(b.step)); err == nil && step > 1 {
			s.Index /= step
		}
		if b.of != "" && env(b.of) != "" {
			if s.Of, err = strconv.Atoi(env(b.of)); err != nil {
				return s, b.index, i18n.Errorf("%s=%s is not a number", b.of, env(b.of))
			}
		}
		return s, b.index, nil
	}
	return s, "", i18n.Errorf("auto: cannot determine the shard; no environment variable of a Kubernetes Indexed Job, a Slurm array or a parallel CI job is set")
}
