package kyc

import (
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/store"
)

// Reassessed is the kind of event of an ongoing case with another Verdict. Its facts are
// "previous", "status" and "reason".
const Reassessed = "kyc.reassessed"

// Why an ongoing case changes without a decision. The reasons of people are encrypted.
const (
	reasonRevised = "New documents"
	reasonLapsed  = "The last identity document has expired"
)

// maxSides bounds the documents of an ongoing case.
const maxSides = 16

type queueKey = store.Pair[store.Pair[store.Text, store.Uint64], store.Time]

var queue = store.AddIndex(cases, "queue", func(k *Case) (queueKey, bool) {
	state := store.PairOf(store.Text(k.Tenant), order[k.Status])
	if k.periodic() {
		return store.PairOf(state, k.SubmittedAt), !k.Replaced && k.LeftAt == 0
	}
	return store.PairOf(state, k.UpdatedAt()), k.Ongoing && k.LeftAt == 0
})

// Queue visits the ongoing cases of a tenant in one state with their UpdatedAt, the
// earliest first. It reads no row.
func Queue(r store.Reader, tenant string, s Status) iter.Seq2[store.Time, store.ID] {
	return func(yield func(store.Time, store.ID) bool) {
		for key, id := range queue.Keys(r, store.PairOf(store.Text(tenant), order[s]), nil) {
			if !yield(key.Second, id) {
				return
			}
		}
	}
}

// Verdict is Pending for every state without a decision.
func (s Status) Verdict() Status {
	if s == Verified || s == Rejected {
		return s
	}
	return Pending
}

// Cleared tells that the last decision has verified the user, whatever waits since.
func (k *Case) Cleared() bool { return k.VerifiedAt > k.RejectedAt }

// validUntil is when the last proof of identity ends.
func (k *Case) validUntil() (last store.Time) {
	for _, d := range k.Documents {
		last = max(last, d.ValidUntil)
	}
	return last
}

// Revision is what has changed in the record of a user.
type Revision struct {
	Documents []Document // take the place of those of their types
	Described bool       // all is there that is needed besides documents
	Trusted   bool       // a complete record is verified without a person
}

// Revise begins or amends the ongoing case of a user. It is pending when it is complete,
// and created before. Only new documents reopen a decided one.
func Revise(ctx *fsm.Context, u identity.User, c Revision) error {
	k := Of(ctx, u.Tenant, u.ID)
	if k.Status == None {
		k = begin(ctx, u)
		k.Ongoing = true
	} else if len(c.Documents) == 0 && k.Status != Created {
		return nil
	}
	if err := k.replace(ctx, c.Documents); err != nil {
		return err
	}
	if !c.Described || k.validUntil() <= ctx.Now {
		k.move(ctx, Created, reasonRevised)
		return nil
	}
	k.move(ctx, Pending, reasonRevised)
	if c.Trusted && !Claimed(ctx, k.Tenant, k.User, k.Documents) {
		return Review(ctx, k, true, "")
	}
	return nil
}

// replace keeps the files of documents, and discards those that they supersede.
func (k *Case) replace(ctx *fsm.Context, documents []Document) error {
	if Claimed(ctx, k.Tenant, k.User, documents) {
		return ErrSamePerson
	}
	var kept []Document
	for _, old := range k.Documents {
		if slices.ContainsFunc(documents, func(d Document) bool { return d.Type == old.Type }) {
			file.Discard(ctx, old.File)
		} else {
			kept = append(kept, old)
		}
	}
	if len(kept)+len(documents) > maxSides {
		return ErrDocuments
	}
	for _, d := range documents {
		if err := file.Keep(ctx, k.User, Purpose, d.File); err != nil {
			return err
		}
		d.AddedAt = ctx.Now
		kept = append(kept, d)
	}
	k.Documents = kept
	return nil
}

// Review decides an ongoing case that is complete, or rejects a verified one. The caller
// has checked who asks.
func Review(ctx *fsm.Context, k Case, verify bool, reason string) error {
	waits := k.Status == Pending && k.validUntil() > ctx.Now
	if !waits && (verify || k.Status != Verified) {
		return ErrClosed
	}
	if verify && Claimed(ctx, k.Tenant, k.User, k.Documents) {
		return ErrSamePerson
	}
	release(ctx, k.User)
	to := Rejected
	if verify {
		to = Verified
		k.claim(ctx)
	}
	identity.Audit(ctx, identity.MoneyTrail, k.User, "kyc_"+string(to))
	k.move(ctx, to, reason)
	return nil
}

// move stores an ongoing case in a state, and tells of another verdict.
func (k *Case) move(ctx *fsm.Context, to Status, reason string) {
	if from := k.Status.Verdict(); from != to.Verdict() {
		k.Reason = reason
		outbox.Publish(ctx, outbox.Event{Kind: Reassessed, Tenant: k.Tenant, Users: []store.ID{k.User}, Facts: []fsm.Detail{
			fsm.Text("previous", string(from)), fsm.Text("status", string(to.Verdict())), fsm.Text("reason", reason),
		}})
	}
	k.put(ctx, to)
}
