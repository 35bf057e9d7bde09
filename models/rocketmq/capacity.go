package rocketmq

import (
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/models"
)

// This file has the blockers and mitigations of a CommitLog that outgrows its disk.

// filledByLog adds to a blocker of the broker that its CommitLog has filled the disk, if it has, and what allowed that.
func (s *server) filledByLog(b blocker.Blocker) blocker.Blocker {
	owner, capacity := blocker.Filled(s.host, func(path string) string {
		if strings.Contains(path, "commitlog/") || strings.Contains(path, "dledger") {
			return "CommitLog"
		}
		return ""
	})
	if owner == "" {
		return b
	}
	b = b.Within("%s; the CommitLog has filled its %s disk, because files are kept for fileReservedTime=%s hours even after they are consumed",
		blocker.Bytes(capacity), s.set.Str(models.Broker, "fileReservedTime"))
	if !s.set.Bool(models.Broker, "cleanFileForciblyEnable") {
		return b.Within("%s, and cleanFileForciblyEnable=false forbids deleting them earlier")
	}
	return b.Within("%s, and forced deletion has not freed enough space")
}

// outOfSpace says that a broker that is down has run out of disk space because of its CommitLog.
func (s *server) outOfSpace() blocker.Blocker {
	if !s.host.Disk(0).Condition().Full {
		return blocker.Blocker{}
	}
	b := blocker.New(blocker.DiskFull, s.host, "%s cannot run without free disk space", s.host.Name)
	if explained := s.filledByLog(b); explained != b {
		return explained
	}
	return blocker.Blocker{}
}

// forcedDeletion returns the mitigation that deletes CommitLog files before the disk is full.
func forcedDeletion(set ...string) models.Cure {
	return models.Mitigation(models.AgainstWrites,
		"the oldest files are deleted early, whether or not they have been consumed", set...).Given(string(blocker.DiskFull))
}
