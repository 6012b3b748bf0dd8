package staff

import "coffer/fsm"

// legacyRecordsWaitingAsDone reports whether the audit log shows a grant of MyPayVerse or the resolution of a dispute as
// done, even if it still waits for an approval. That was so before version 6.
func legacyRecordsWaitingAsDone(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyOmitsSubjects reports whether the record of a grant of MyPayVerse does not say who got the role. That was so before
// version 7.
func legacyOmitsSubjects(ctx *fsm.Context) bool { return ctx.Version < 7 }
