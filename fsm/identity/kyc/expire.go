package kyc

import (
	"coffer/fsm"
	"coffer/store"
)

// Lifetime is how long a case waits for documents.
const Lifetime = 7 * store.Day

// reasonExpired is the reason of a case without them. Those of people are encrypted.
const reasonExpired = "expired"

// expiredAtOnce bounds one ExpireCases.
const expiredAtOnce = 256

// Expired tells that no documents have come in time, whether the leader has noticed or not.
func (k *Case) Expired(now store.Time) bool {
	return k.Status == Created && !k.Ongoing && k.ExpiresAt <= now || k.Reason == reasonExpired
}

// dueAt is when time alone changes a case; false for never.
func (k *Case) dueAt() (store.Time, bool) {
	if k.Ongoing {
		return k.validUntil(), k.LeftAt == 0 && (k.Status == Pending || k.Status == Verified)
	}
	if k.periodic() || k.Until != 0 {
		return k.Until, k.LeftAt == 0 && k.Status == Verified
	}
	return k.ExpiresAt, k.Status == Created
}

// NextExpiry is when ExpireCases has something to do; false for never.
func NextExpiry(r store.Reader) (store.Time, bool) {
	for at := range due.Keys(r, store.All{}, nil) {
		return at, true
	}
	return 0, false
}

// ExpireCases rejects some of the cases that have waited too long, ends terms, and reopens
// ongoing ones without a valid document. Only nodes ask for it.
var ExpireCases = fsm.Command[fsm.Nothing, fsm.Nothing]{
	Name: "kyc.expire/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{Title: "Expiry of KYC inquiries"},
}

func expireCases(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	next, _ := store.Collect(due.Scan(ctx, store.All{}, nil), expiredAtOnce)
	for i := range next {
		if err := expire(ctx, &next[i]); err != nil {
			return fsm.Nothing{}, err
		}
	}
	return fsm.Nothing{}, nil
}

// expire changes a case if it is due.
func expire(ctx *fsm.Context, k *Case) error {
	if at, ever := k.dueAt(); !ever || at > ctx.Now {
		return nil
	}
	if k.Ongoing {
		k.move(ctx, Created, reasonLapsed)
		return nil
	}
	if k.periodic() {
		return k.step(ctx, Step{Status: Lapsed})
	}
	if k.Status == Verified {
		return decide(ctx, k, false, reasonLapsed)
	}
	return decide(ctx, k, false, reasonExpired)
}
