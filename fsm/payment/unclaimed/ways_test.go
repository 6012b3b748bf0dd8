package unclaimed_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/wallet"
	"coffer/store"
)

// office is a bank with two members of staff for the unclaimed money of one platform.
type office struct {
	*bank.Bank
	platform      string
	first, second fsm.Actor
}

func newOffice(t *testing.T, platform string) *office {
	t.Helper()
	return officeOf(bank.New(t, fsmtest.Options{}), platform)
}

func officeOf(b *bank.Bank, platform string) *office {
	o := &office{Bank: b, platform: platform}
	o.first = o.hire("first")
	o.second = o.hire("second")
	return o
}

func (o *office) hire(name string) fsm.Actor {
	home, roles := payment.Clearers(o.platform)
	if home == identity.VirtuOZ {
		return o.Staff(name, roles[0])
	}
	who := o.Register(name + "@example.org")
	for _, role := range []string{roles[0], identity.QGoodAdmin} {
		bank.By(o.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: home, User: store.ID(who.ID)}, Role: role})
	}
	return who
}

// goLive ends the sandbox, in which customers have got their money.
func (o *office) goLive() {
	o.Set("COFFER_SANDBOX", "0")
	o.Set("AEVION_FOUR_EYES", "1")
	prefix := map[string]string{identity.AEVION: "QPAYNET", identity.Qash: "QASH", identity.VaultsPay: "VAULTSPAY", identity.VirtuOZ: "VIRTUOZ"}
	o.Set(prefix[o.platform]+"_BANK_ACCOUNT", "Example Ltd;AE070331234567890123456;BOMLAEAD")
}

func (o *office) listed() (all []unclaimed.Money) {
	o.Read(func(v *store.View) { all = slices.Collect(unclaimed.All(v, o.platform)) })
	return all
}

func (o *office) only() unclaimed.Money {
	o.Helper()
	all := o.listed()
	if len(all) != 1 {
		o.Fatalf("unclaimed are %+v", all)
	}
	return all[0]
}

func (o *office) payout(from store.ID, amount ledger.Amount) approval.Act {
	return o.act(unclaimed.Order{Account: from, Amount: amount, Payee: "sealed", Name: "sealed", Number: "sealed", Note: "sealed"})
}

func (o *office) act(order unclaimed.Order) (act approval.Act) {
	var err error
	o.Read(func(v *store.View) { act, err = order.Act(v) })
	o.Equal(err, error(nil))
	return act
}

func (o *office) ask(act approval.Act) store.ID {
	o.Helper()
	return bank.By(o.Bank, o.first, approval.AskFor, act).Wish.ID
}

func (o *office) approve(wish store.ID) error {
	o.Helper()
	return o.ApproveCard(o.second, wish, o.Card(wish))
}

func (o *office) agree(act approval.Act) {
	o.Helper()
	o.Equal(o.approve(o.ask(act)), error(nil))
}

func (o *office) refuses(act approval.Act, want *fsm.Rejection) {
	o.Helper()
	o.As(o.first)
	_ = fsmtest.Rejects(o.Machine, approval.AskFor, act, want)
}

func (o *office) export() (p payment.Payment) {
	o.Helper()
	o.Equal(bank.By(o.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: o.platform}).Count, int64(1))
	o.Read(func(v *store.View) {
		sent, _ := store.Collect(payment.ByStatus(v, o.platform, payment.Out, payment.Submitted, nil), 1)
		p = sent[0]
	})
	return p
}

func (o *office) exportsNothing() {
	o.Helper()
	o.As(bank.Root)
	_ = fsmtest.Rejects(o.Machine, payment.ExportPayouts, payment.Export{Tenant: o.platform}, payment.ErrNothingApproved)
}

func (o *office) bankSays(outcome payment.Outcome) {
	o.Helper()
	bank.By(o.Bank, bank.Root, payment.ImportOutcomes, payment.Outcomes{Tenant: o.platform, Rows: []payment.Outcome{outcome}})
}

// way is one in which an owner loses the use of one account.
type way struct {
	platform string
	cause    unclaimed.Cause
	strand   func(*office) (account store.ID)
}

var ways = map[string]way{
	"a deleted user of AEVION": {identity.AEVION, unclaimed.OwnerDeleted, func(o *office) store.ID {
		o.Register("ann@example.org")
		id := o.Open("KZT", "", 900)
		fsmtest.Must(o.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
		return id
	}},
	"a suspended user of AEVION": {identity.AEVION, unclaimed.OwnerSuspended, suspendedAtAEVION},
	"money that waits for the wallet of a deleted user": {identity.AEVION, unclaimed.OwnerDeleted, func(o *office) store.ID {
		organizer, campaign := o.campaign()
		donor, _ := o.donor("dana", campaign, 900)
		bank.By(o.Bank, donor, identity.DeleteAccount, identity.Delete{Version: 1})
		o.Suspend(organizer, true)
		bank.By(o.Bank, o.first, unclaimed.GiveBack, unclaimed.Return{Account: o.only().Account})
		return ledger.Clearing(identity.AEVION, ledger.Waiting, "KZT", donor.ID)
	}},
	"a banned user of Qash": {identity.Qash, unclaimed.OwnerBanned, func(o *office) store.ID {
		p := fundedPartner(o)
		p.Deposit(p.Pesos, 900)
		ban(p)
		return p.Pesos
	}},
	"a user of a suspended partner": {identity.Qash, unclaimed.PartnerSuspended, func(o *office) store.ID {
		p := fundedPartner(o)
		p.Deposit(p.Pesos, 900)
		bank.By(o.Bank, bank.Ana, identity.SuspendPartner, identity.PartnerChange{Partner: p.Tenant.ID, Suspend: true})
		return p.Pesos
	}},
	"a suspended partner's own money": {identity.Qash, unclaimed.PartnerSuspended, func(o *office) store.ID {
		p := fundedPartner(o)
		bank.By(o.Bank, bank.Ana, identity.SuspendPartner, identity.PartnerChange{Partner: p.Tenant.ID, Suspend: true})
		return settlement.Account(p.Server.Tenant, "COP")
	}},
	"a blocked holder of VaultsPay": {identity.VaultsPay, unclaimed.OwnerSuspended, func(o *office) store.ID {
		_, a := blockedHolder(o)
		return a.Wallet
	}},
	"a suspended customer of VirtuOZ": {identity.VirtuOZ, unclaimed.OwnerSuspended, func(o *office) (id store.ID) {
		o.Set("VIRTUOZ_OPENING_BALANCE", "USD:9.00")
		ann := o.Customer("ann")
		o.Suspend(ann, true)
		o.Read(func(v *store.View) {
			w, _ := wallet.Primary(v, store.ID(ann.ID), "USD")
			id = w.ID
		})
		return id
	}},
}

func suspendedAtAEVION(o *office) store.ID {
	ann := o.Register("ann@example.org")
	id := o.Open("KZT", "", 900)
	o.Equal(len(o.listed()), 0)
	o.Suspend(ann, true)
	return id
}

func fundedPartner(o *office) *bank.Partner {
	p := o.NewPartner()
	p.Book(payment.Funded, 900, "in")
	return p
}

func ban(p *bank.Partner) {
	bank.By(p.Bank, bank.Ana, identity.ChangeStatus, identity.StatusChange{User: store.ID(p.User.ID), Status: identity.UserBanned})
}

func blockedHolder(o *office) (*bank.App, account.Account) {
	app := o.NewApp()
	a := app.Account(app.VerifiedHolder("ann").Number, "AED")
	app.Fund(a.Number, 900)
	fsmtest.Must(o.Machine, holder.Update, holder.Change{Holder: a.Holder, Status: holder.Blocked})
	return app, a
}

func eachWay(t *testing.T, test func(*office, unclaimed.Money)) {
	t.Helper()
	for name, w := range ways {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t, w.platform)
			id := w.strand(o)
			o.goLive()
			m := o.only()
			o.Equal([]any{m.Account, m.Cause, m.Amount, m.Free}, []any{id, w.cause, ledger.Amount(900), ledger.Amount(900)})
			test(o, m)
		})
	}
}
