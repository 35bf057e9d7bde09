package rocketmq

import (
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
)

// This file has the blockers and mitigations of a CommitLog that outgrows its disk.

// filledByLog adds to a blocker of the broker that its CommitLog has filled the disk, if it has, and what allowed that.
func (s *server) filledByLog(b blocker.Cause) blocker.Cause {
	owner, capacity := blocker.Filled(s.host, func(path string) string {
		if strings.Contains(path, "commitlog/") || strings.Contains(path, "dledger") {
			return "CommitLog"
		}
		return ""
	})
	if owner == "" {
		return b
	}
	return ruleCommitlogFillsDisk.Because(b, blocker.Size(capacity), s.set.Str(models.Broker, "fileReservedTime"))
}

// outOfSpace says that a broker that is down has run out of disk space because of its CommitLog.
func (s *server) outOfSpace() blocker.Cause {
	if !s.host.Disk(0).Condition().Full {
		return blocker.Cause{}
	}
	b := ruleOutOfSpace.At(s.host, s.host)
	if explained := s.filledByLog(b); explained != b {
		return explained
	}
	return blocker.Cause{}
}

// forcedDeletion returns the mitigation that deletes CommitLog files before the disk is full.
func forcedDeletion(set ...string) models.Cure {
	return models.Mitigation(models.AgainstWrites,
		"the oldest files are deleted early, whether or not they have been consumed", set...).Given(string(blocker.DiskFull))
}
