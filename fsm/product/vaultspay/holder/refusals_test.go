package holder_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/vaultspay/holder"
)

// refusal prepares an input in an app with a verified user, Ann, and a new one, Bob.
func refusal[In, Out any](c fsm.Command[In, Out], want *fsm.Rejection, prepare func(app) In) bank.Refusal {
	return bank.On(c.Name, want.Code, func(b *bank.Bank) error { return bank.Submit(b, c, prepare(appIn(b))) })
}

// foreign is Ann's number as another app asks for it.
func (a app) foreign() uint64 { a.NewApp(); return a.ann.Number }

func TestEveryRejectionIsReached(t *testing.T) {
	foreign := func(a app) holder.Statement { return holder.Statement{Holder: a.foreign()} }
	again := func(a app) holder.Statement { return holder.Statement{Holder: a.ann.Number, Type: "MAILING"} }
	early := func(a app) holder.Statement { return holder.Statement{Holder: a.bob.Number, Amend: true} }
	bobs := func(documents ...kyc.Document) func(app) holder.Papers {
		return func(a app) holder.Papers { return holder.Papers{Holder: a.bob.Number, Documents: documents} }
	}
	bank.CheckRefusals(t, "holder.", []bank.Refusal{
		refusal(holder.Register, identity.ErrInvalidKey, func(a app) holder.Registration { a.As(fsm.Actor{Tenant: a.ann.Tenant}); return holder.Registration{} }),
		refusal(holder.Register, holder.ErrEmailTaken, func(a app) holder.Registration { return holder.Registration{Email: a.ann.Email} }),
		refusal(holder.Register, holder.ErrPhoneTaken, func(a app) holder.Registration { return holder.Registration{Phone: a.ann.Phone} }),
		refusal(holder.Update, holder.ErrNoHolder, func(a app) holder.Change { return holder.Change{Holder: a.foreign()} }),
		refusal(holder.Update, holder.ErrEmailTaken, func(a app) holder.Change { return holder.Change{Holder: a.bob.Number, Email: a.ann.Email} }),
		refusal(holder.Update, holder.ErrPhoneTaken, func(a app) holder.Change { return holder.Change{Holder: a.bob.Number, Phone: a.ann.Phone} }),
		refusal(holder.Delete, holder.ErrNoHolder, func(a app) holder.Deletion { return holder.Deletion{Holder: a.foreign()} }),
		refusal(holder.Delete, holder.ErrInUse, func(a app) holder.Deletion {
			a.Account(a.bob.Number, "AED")
			return holder.Deletion{Holder: a.bob.Number}
		}),
		refusal(holder.StatePersonal, holder.ErrNoHolder, foreign), refusal(holder.StateAddress, holder.ErrNoHolder, foreign),
		refusal(holder.StatePersonal, holder.ErrStated, again), refusal(holder.StateAddress, holder.ErrStated, again),
		refusal(holder.StatePersonal, holder.ErrUnstated, early), refusal(holder.StateAddress, holder.ErrUnstated, early),
		refusal(holder.StatePersonal, holder.ErrLocked, func(a app) holder.Statement { return holder.Statement{Holder: a.ann.Number, Amend: true} }),
		refusal(holder.HandIn, holder.ErrNoHolder, func(a app) holder.Papers { return holder.Papers{Holder: a.foreign()} }),
		refusal(holder.HandIn, holder.ErrStated, func(a app) holder.Papers { return holder.Papers{Holder: a.ann.Number} }),
		refusal(holder.HandIn, holder.ErrUnstated, func(a app) holder.Papers { return holder.Papers{Holder: a.bob.Number, Amend: true} }),
		refusal(holder.HandIn, kyc.ErrSamePerson, bobs(kyc.Document{Person: "ann"})),
		refusal(holder.HandIn, kyc.ErrDocuments, bobs(make([]kyc.Document, 17)...)),
		refusal(holder.HandIn, file.ErrNoFile, func(a app) holder.Papers { return bobs(a.Passport(a.ann, "other")...)(a) }),
		refusal(holder.Decide, holder.ErrNoHolder, func(a app) holder.Decision { return holder.Decision{Holder: a.foreign()} }),
		refusal(holder.Decide, kyc.ErrClosed, func(a app) holder.Decision { return holder.Decision{Holder: a.bob.Number, Verify: true} }),
		refusal(holder.Decide, holder.ErrVerifiedTwice, func(a app) holder.Decision {
			a.Complete(a.bob, "cem")
			a.VerifiedHolder("cem")
			return holder.Decision{Holder: a.bob.Number, Verify: true}
		}),
		refusal(holder.ViewFile, file.ErrNoFile, func(a app) holder.Look { a.foreign(); return a.look(a.ann) }),
	})
}
