package screening_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
)

// on makes the refusal of an input that somebody sends in a new office.
func on[In, Out any](c fsm.Command[In, Out], want *fsm.Rejection, prepare func(*office) (fsm.Actor, In)) bank.Refusal {
	return bank.On(c.Name, want.Code, func(b *bank.Bank) error {
		who, in := prepare(open(b))
		b.As(who)
		return bank.Submit(b, c, in)
	})
}

func ofCustomer[In, Out any](c fsm.Command[In, Out], want *fsm.Rejection) bank.Refusal {
	return on(c, want, func(o *office) (_ fsm.Actor, in In) { return o.bob, in })
}

func ofImport(want *fsm.Rejection, spoil func(*office, *screening.Import)) bank.Refusal {
	return on(screening.Switch, want, func(o *office) (fsm.Actor, screening.Import) {
		in := o.NextVersion("own", screening.Stop)
		spoil(o, &in)
		return bank.Root, in
	})
}

func ofDecision(want *fsm.Rejection, spoil func(*screening.Decision)) bank.Refusal {
	return on(screening.Decide, want, func(o *office) (fsm.Actor, screening.Decision) {
		d := bank.Decision(o.Stop(o.annsRef()), screening.FalseAlarm)
		spoil(&d)
		return o.olga, d
	})
}

func TestRefusals(t *testing.T) {
	bank.CheckRefusals(t, "screening.", []bank.Refusal{
		ofCustomer(screening.AddChunk, fsm.ErrNotPermitted), ofCustomer(screening.Switch, fsm.ErrNotPermitted),
		ofCustomer(screening.RecordChecks, fsm.ErrNotPermitted), ofCustomer(screening.SetRules, fsm.ErrNotPermitted),
		ofCustomer(screening.RecordAlerts, fsm.ErrNotPermitted),
		ofCustomer(screening.Decide, identity.ErrForbidden), ofCustomer(screening.FileReport, identity.ErrForbidden),

		ofImport(screening.ErrOtherImport, func(o *office, in *screening.Import) { in.Version.Number++ }),
		ofImport(screening.ErrOtherImport, func(_ *office, in *screening.Import) { in.Version.Bundle = screening.Bundle{Hash: "lost", Chunks: 1} }),
		ofImport(screening.ErrShrinks, func(_ *office, in *screening.Import) { in.Version.Removed = 6 }),
		ofImport(screening.ErrTooManyLists, func(o *office, in *screening.Import) {
			for i := range screening.MaxLists - 1 {
				bank.By(o.Bank, bank.Root, screening.Switch, o.NextVersion(string(rune('a'+i)), screening.Stop))
			}
			*in = o.NextVersion("one more", screening.Stop)
		}),
		bank.On(screening.Switch.Name, ledger.ErrUnfounded.Code, func(b *bank.Bank) error {
			b.As(bank.Root)
			return bank.Submit(b, screening.Switch, b.NextVersion("own", screening.Stop))
		}),

		on(screening.RecordChecks, screening.ErrOutdated, func(*office) (fsm.Actor, screening.Checks) { return leader, screening.Checks{} }),
		on(screening.RecordAlerts, screening.ErrOutdated, func(*office) (fsm.Actor, screening.Alerts) { return leader, screening.Alerts{} }),

		ofDecision(screening.ErrNoCase, func(d *screening.Decision) { d.Case = "cas_0" }),
		ofDecision(screening.ErrUnfit, func(d *screening.Decision) { d.Verdict = screening.Release }),
		ofDecision(screening.ErrRevised, func(d *screening.Decision) { d.Revision++ }),
		ofDecision(screening.ErrNoReason, func(d *screening.Decision) { d.Reason = "" }),

		on(screening.FileReport, screening.ErrNoCase, func(o *office) (fsm.Actor, screening.Filing) { return o.olga, screening.Filing{Case: "cas_0"} }),
		on(screening.FileReport, screening.ErrNoDraft, func(o *office) (fsm.Actor, screening.Filing) {
			return o.olga, screening.Filing{Case: o.Stop(o.annsRef()).ID}
		}),
	})
}

func TestNothingOfScreeningExistsBeforeTheUpgradeIsFinalized(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 2})
	role := officerRole(b.Register("olga@example.org"))
	_ = refuses(b, bank.Root, screening.Switch, b.NextVersion("own", screening.Stop), fsm.ErrNotFinalized)
	threshold := settings.Update{By: "operator", Changes: []settings.Change{{Name: settings.ScreeningThreshold.Name, Text: "90"}}}
	for _, r := range []fsm.Request{fsmtest.Request(b.Machine, identity.GrantRole, role), fsmtest.Request(b.Machine, settings.UpdateSettings, threshold)} {
		b.Equal(b.Machine.Machine().Premature(&r, 2) != nil, true)
	}
	known, _ := refuses(b, bank.Root, identity.GrantRole, role, identity.ErrUnknownRole).Detail("reason")
	b.Equal(known.Text, "must be one of qpaynet-admin, ztide-admin, qchaingov-admin, qgood-admin, auditor, on-call, vaultspay-staff, qash-operator, accountant")

	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: screening.Since})
	b.Equal(bank.By(b, bank.Root, identity.GrantRole, role).Roles, []string{identity.ScreeningOfficer})
	b.Equal(b.ImportList().Set, uint64(1))
}
