package approval_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// office is a bank with two administrators and a customer's wallet. Freezing it is
// what they ask for.
type office struct {
	*bank.Bank
	first, second, customer fsm.Actor
	wallet                  store.ID
}

func open(b *bank.Bank) *office {
	o := &office{Bank: b}
	b.Set("QPAYNET_ADMIN_EMAILS", "first@example.org,second@example.org")
	o.first, o.second = b.Register("first@example.org"), b.Register("second@example.org")
	o.customer = b.Register("ann@example.org")
	o.wallet = b.Open("KZT", "", 500)
	b.Set("AEVION_FOUR_EYES", "1")
	b.As(o.first)
	return o
}

func (o *office) freezing() approval.Act {
	return approval.Act{
		Kind: "wallet_frozen", Roles: []string{identity.MoneyAdmin}, Request: "sealed",
		Command: wallet.FreezeWallet.Name, Payload: store.Encode(&wallet.Freeze{ID: o.wallet, Reason: "sealed"}),
	}
}

func (o *office) ask() store.ID {
	o.Helper()
	return fsmtest.Must(o.Machine, approval.AskFor, o.freezing()).Wish.ID
}

func (o *office) status() (s wallet.Status) {
	o.Read(func(v *store.View) {
		w, _ := wallet.Get(v, identity.AEVION, o.wallet)
		s = w.Status
	})
	return s
}

func (o *office) lapse(id store.ID) (l approval.Lapse) {
	o.Read(func(v *store.View) {
		w, _ := approval.Get(v, identity.AEVION, id)
		l = w.Lapse(v)
	})
	return l
}

func TestWhatNeedsASecondPersonWaitsForOne(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}))
	id := o.ask()
	o.Equal(o.status(), wallet.Active) // nothing has happened
	o.As(o.second)
	done := fsmtest.Must(o.Machine, approval.ApproveWish, approval.Decide{ID: id})
	o.Equal([]any{o.status(), done.Status, done.AskedBy, done.DecidedBy},
		[]any{wallet.Frozen, approval.Approved, store.ID(o.first.ID), store.ID(o.second.ID)})
	o.Read(func(v *store.View) {
		for _, row := range identity.AuditOf(v, identity.AEVION, identity.MoneyTrail, store.ID(o.customer.ID), 0) {
			o.Equal([]any{row.Action, row.Actor, row.Details[len(row.Details)-1]},
				[]any{"wallet_frozen", store.ID(o.first.ID), fsm.Text("approvedBy", o.second.ID)})
			break
		}
	})
}

func TestOfTwoWhoDecideAtOnceOneDoes(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}))
	o.Set("QPAYNET_ADMIN_EMAILS", "first@example.org,second@example.org,third@example.org")
	third := o.Register("third@example.org")
	o.As(o.first)
	id := o.ask()
	var requests []fsm.Request
	for _, who := range []fsm.Actor{o.second, third} {
		o.As(who)
		requests = append(requests, fsmtest.Request(o.Machine, approval.ApproveWish, approval.Decide{ID: id}))
	}
	outcomes := o.Apply(requests...)
	o.Equal([]bool{outcomes[0].Rejection == nil, approval.ErrDecided.Is(outcomes[1].Rejection)}, []bool{true, true})
}

func TestWithOnePersonAnActHappensAtOnce(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}))
	o.Set("AEVION_FOUR_EYES", "0")
	done := fsmtest.Must(o.Machine, approval.AskFor, o.freezing())
	o.Equal([]any{done.Wish.ID, o.status()}, []any{store.ID(""), wallet.Frozen})
}

func TestWhatWouldBeRefusedIsNoWish(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}))
	o.As(o.customer)
	fsmtest.Rejects(o.Machine, approval.AskFor, o.freezing(), identity.ErrForbidden)
	o.Read(func(v *store.View) {
		for range approval.Due(v) {
			t.Error("a wish waits")
		}
	})
}

func TestARefusedActGoesOnWaiting(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}))
	id := o.ask()
	o.As(o.second)
	fsmtest.Must(o.Machine, wallet.FreezeWallet, wallet.Freeze{ID: o.wallet})
	fsmtest.Rejects(o.Machine, approval.ApproveWish, approval.Decide{ID: id}, wallet.ErrNotActive)
	fsmtest.Must(o.Machine, wallet.UnfreezeWallet, wallet.Freeze{ID: o.wallet})
	fsmtest.Must(o.Machine, approval.ApproveWish, approval.Decide{ID: id})
	o.Equal(o.status(), wallet.Frozen)
}

func TestAnActNeedsTheRightsOfWhoHasAsked(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}))
	id := o.ask()
	o.Set("QPAYNET_ADMIN_EMAILS", "second@example.org")
	o.As(o.second)
	fsmtest.Rejects(o.Machine, approval.ApproveWish, approval.Decide{ID: id}, approval.ErrLapsed)
	o.Equal(o.lapse(id), approval.AskerWithoutRole)
	fsmtest.Must(o.Machine, approval.RejectWish, approval.Decide{ID: id})
}

// TestApprovedActsKeepTheSecondFactorOfWhoHasAsked is how production runs: without the
// session of who has asked, no act that was approved ever happened there.
func TestApprovedActsKeepTheSecondFactorOfWhoHasAsked(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}))
	protect := func(who fsm.Actor) {
		o.As(who)
		fsmtest.Must(o.Machine, identity.OfferFactor, identity.NewFactor{Version: 1, Secret: "sealed"})
		fsmtest.Must(o.Machine, identity.ConfirmFactor, identity.Confirmation{Secret: "sealed", Code: identity.Code{Step: 10}})
	}
	o.Set("AEVION_ADMIN_REQUIRE_MFA", "1")
	protect(o.second)
	protect(o.first)
	id, late := o.ask(), o.ask()
	o.As(o.second)
	fsmtest.Must(o.Machine, approval.ApproveWish, approval.Decide{ID: id})
	o.Equal(o.status(), wallet.Frozen)
	fsmtest.Must(o.Machine, wallet.UnfreezeWallet, wallet.Freeze{ID: o.wallet})
	// Whose factor was reset may have been somebody else.
	operator := fsm.Actor{Kind: fsm.Operator, ID: "root"}
	o.As(operator)
	fsmtest.Must(o.Machine, identity.ResetFactor, identity.Subject{Tenant: identity.AEVION, User: store.ID(o.first.ID)})
	o.As(o.second)
	fsmtest.Rejects(o.Machine, approval.ApproveWish, approval.Decide{ID: late}, approval.ErrLapsed)
	o.Equal(o.lapse(late), approval.AskerWithoutFactor)
}

func TestWishesExpire(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}))
	old := o.ask()
	o.Advance(approval.Lifetime / 2)
	young := o.ask()
	o.Advance(approval.Lifetime / 2)
	o.As(o.second)
	fsmtest.Rejects(o.Machine, approval.ApproveWish, approval.Decide{ID: old}, approval.ErrDecided) // whether or not the leader has been here
	o.AsNode(func() { fsmtest.Must(o.Machine, approval.ExpireWishes, fsm.Nothing{}) })
	o.Read(func(v *store.View) {
		first, _ := approval.Get(v, identity.AEVION, old)
		second, _ := approval.Get(v, identity.AEVION, young)
		o.Equal([]approval.Status{first.Status, second.Status}, []approval.Status{approval.Expired, approval.Waiting})
	})
}

func TestWishesOfWhoLeavesEnd(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}))
	id := o.ask()
	fsmtest.Must(o.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	o.As(o.second)
	fsmtest.Rejects(o.Machine, approval.RejectWish, approval.Decide{ID: id}, approval.ErrDecided)
}

func TestRefusals(t *testing.T) {
	// by decides as somebody.
	by := func(command fsm.Command[approval.Decide, approval.Wish], who func(*office) fsm.Actor, then ...func(*office, store.ID)) func(*bank.Bank) error {
		return func(b *bank.Bank) error {
			o := open(b)
			id := o.ask()
			for _, work := range then {
				work(o, id)
			}
			o.As(who(o))
			return bank.Submit(b, command, approval.Decide{ID: id})
		}
	}
	first := func(o *office) fsm.Actor { return o.first }
	second := func(o *office) fsm.Actor { return o.second }
	customer := func(o *office) fsm.Actor { return o.customer }
	decided := func(o *office, id store.ID) {
		o.As(o.second)
		fsmtest.Must(o.Machine, approval.RejectWish, approval.Decide{ID: id})
	}
	cases := []bank.Refusal{
		bank.On("approval.ask_for/1", "auth_required", func(b *bank.Bank) error { return bank.Submit(b, approval.AskFor, approval.Act{}) }),
		bank.On("approval.expire/1", "not_permitted", func(b *bank.Bank) error { return bank.Submit(b, approval.ExpireWishes, fsm.Nothing{}) }),
	}
	alone := func(who fsm.Actor, name, value string, then ...func(*office, store.ID)) func(*bank.Bank) error {
		return func(b *bank.Bank) error {
			o := control(b)
			o.As(who)
			id := o.wants(settings.UpdateSettings.Name, func() error { return o.change(name, value) })
			for _, work := range then {
				work(o, id)
			}
			return bank.Submit(b, approval.PrepareAlone, approval.Decide{ID: id})
		}
	}
	rejected := func(o *office, id store.ID) {
		o.As(bob)
		fsmtest.Must(o.Machine, approval.RejectDanger, approval.Decide{ID: id})
	}
	cases = append(cases,
		bank.On("approval.prepare_alone/1", "not_permitted", func(b *bank.Bank) error { return bank.Submit(b, approval.PrepareAlone, approval.Decide{}) }),
		bank.On("approval.prepare_alone/1", "approval_not_found", func(b *bank.Bank) error {
			b.As(ann)
			return bank.Submit(b, approval.PrepareAlone, approval.Decide{ID: "apr_0"})
		}),
		bank.On("approval.prepare_alone/1", "invalid_state_transition", alone(ann, "QPAYNET_FEE_PPM", "0", rejected)),
		bank.On("approval.prepare_alone/1", "never_alone", alone(ann, settings.DualControl.Name, "0")),
	)
	for _, command := range []fsm.Command[approval.Decide, approval.Wish]{
		approval.ApproveWish, approval.RejectWish, approval.ApproveDanger, approval.RejectDanger,
	} {
		cases = append(cases,
			bank.On(command.Name, "second_person_required", by(command, first)),
			bank.On(command.Name, "approval_not_found", by(command, customer)),
			bank.On(command.Name, "invalid_state_transition", by(command, second, decided)),
		)
	}
	suspended := func(o *office, _ store.ID) { o.Suspend(o.first, true) }
	for _, command := range []fsm.Command[approval.Decide, approval.Wish]{approval.ApproveWish, approval.ApproveDanger} {
		cases = append(cases, bank.On(command.Name, approval.ErrLapsed.Code, by(command, second, suspended)))
	}
	for _, command := range []fsm.Command[approval.Decide, approval.Wish]{approval.WithdrawWish, approval.RenewWish} {
		cases = append(cases,
			bank.On(command.Name, "approval_not_found", by(command, customer)),
			bank.On(command.Name, "invalid_state_transition", by(command, second, decided)),
		)
	}
	for _, command := range []fsm.Command[approval.Decide, approval.Wish]{approval.ApproveWish, approval.ApproveDanger} {
		cases = append(cases, bank.On(command.Name, "approval_stale", func(b *bank.Bank) error {
			_, id := staleFee(b)
			return bank.Submit(b, command, approval.Decide{ID: id})
		}))
	}
	cases = append(cases,
		bank.On(approval.WithdrawWish.Name, "not_the_requester", by(approval.WithdrawWish, second)),
		bank.On(approval.RenewWish.Name, "approval_not_stale", by(approval.RenewWish, second)),
	)
	bank.CheckRefusals(t, "approval.", cases)
}

func TestAStrictActTakesTwoInProductionWhateverTheSettingSays(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}))
	for _, who := range []fsm.Actor{o.first, o.second} {
		bank.By(o.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: who.Tenant, User: store.ID(who.ID)}, Role: identity.MoneyAdmin})
	}
	o.Set(settings.FourEyes.Name, "0")
	o.Set(settings.RequireFactor.Name, "0")
	act := o.freezing()
	act.Strict = true
	o.Read(func(v *store.View) { o.Equal(act.TakesTwo(v), false) })
	o.Set(settings.Mode.Name, settings.Production)
	wish := approval.Decide{ID: fsmtest.Must(o.Machine, approval.AskFor, act).Wish.ID}
	_ = fsmtest.Rejects(o.Machine, approval.ApproveWish, wish, identity.ErrSecondPerson)
	o.Equal(o.status(), wallet.Active)
	bank.By(o.Bank, o.second, approval.ApproveWish, wish)
	o.Equal(o.status(), wallet.Frozen)
}
