package issuing

import "coffer/store"

// legacyIssuesStandAlone reports whether each issue of a card number had its own stop, account, PIN and enrolment. That was
// so before version 4.
// Stored issues may therefore disagree.
func legacyIssuesStandAlone(r store.Reader) bool { return store.VersionOf(r) < 4 }
