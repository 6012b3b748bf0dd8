package alarm

import "coffer/fsm"

// A node watches its disk, its log and its offsite store also on data that it does not serve. Until the upgrade is
// finalized, it must log only what the release of that data can apply.

// legacyLacksAlarm reports whether a kind of alarm is newer than the version in force. The last such kind came with version 6.
func legacyLacksAlarm(version uint32, kind string) bool { return version < fsm.AlarmVersion(kind) }

// legacyKeepsReason reports whether a raised alarm cannot get a new reason. That was so before version 4.
func legacyKeepsReason(version uint32) bool { return version < fsm.RestateAlarm.Since }

// legacyCountsNoVoters reports whether the alarm no_space lacks the number of voters. That was so before version 6.
func legacyCountsNoVoters(version uint32) bool { return version < 6 }
