package approval_test

import (
	"errors"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// Operators as the system knows them. Elsewhere is ann at another machine, shared is
// whoever reaches root.
var (
	ann       = fsm.Actor{Kind: fsm.Operator, ID: "coffer", From: "ann@a"}
	bob       = fsm.Actor{Kind: fsm.Operator, ID: "coffer", From: "bob@b"}
	elsewhere = fsm.Actor{Kind: fsm.Operator, ID: "other", From: "ann@b"}
	shared    = fsm.Actor{Kind: fsm.Operator, ID: "root", From: "uid 0"}
)

// control is an office in which dangerous acts need two operators.
func control(b *bank.Bank) *office {
	o := open(b)
	o.As(ann)
	if err := o.change(settings.DualControl.Name, "1"); err != nil {
		b.Fatal(err)
	}
	return o
}

func (o *office) change(name, value string) error {
	return bank.Submit(o.Bank, settings.UpdateSettings, settings.Update{By: o.Actor.ID, Changes: []settings.Change{{Name: name, Text: value}}})
}

// wants does what one operator may not do alone, and returns the wish that is left.
func (o *office) wants(command string, act func() error) store.ID {
	o.Helper()
	err := act()
	refusal, _ := fsm.AsRejection(err)
	if !errors.Is(err, fsm.ErrSecondOperator) {
		o.Fatalf("%s is answered with %v", command, err)
	}
	id, _ := refusal.Detail("approvalId")
	o.Read(func(v *store.View) {
		w, known := approval.Get(v, "", store.ID(id.Text))
		o.Equal([]any{known, w.Act.Command, w.Status}, []any{true, command, approval.Waiting})
	})
	return store.ID(id.Text)
}

func (o *office) value(s *settings.Setting) (text string) {
	o.Read(func(v *store.View) { text = s.Text(v) })
	return text
}

func TestDangerousActsOfOperatorsNeedTwo(t *testing.T) {
	o := control(bank.New(t, fsmtest.Options{}))
	token := fsm.TokenCreated{Hash: "aa", Lifetime: store.Hour}
	o.wants(fsm.CreateToken.Name, func() error { return bank.Submit(o.Bank, fsm.CreateToken, token) })
	o.As(bob)
	fsmtest.Must(o.Machine, fsm.CreateToken, token)
	o.AsNode(func() {
		fsmtest.Must(o.Machine, fsm.Admit, fsm.Admission{Node: "node-1"})
		fsmtest.Must(o.Machine, fsm.Admit, fsm.Admission{Node: "node-2", Token: "aa"})
	})
	customer := identity.Subject{Tenant: identity.AEVION, User: store.ID(o.customer.ID)}
	administrator := identity.Subject{Tenant: identity.AEVION, User: store.ID(o.first.ID)}
	invitee := fsmtest.Must(o.Machine, identity.OpenAccount, identity.Invitee{Tenant: identity.AEVION, User: identity.Register{Email: "new"}, Role: identity.OnCall})
	invitation := identity.RoleChange{Subject: identity.Subject{Tenant: identity.AEVION, User: invitee.ID}, Role: identity.OnCall}
	for command, act := range map[string]func() error{
		identity.Invite.Name:         func() error { return bank.Submit(o.Bank, identity.Invite, invitation) },
		settings.UpdateSettings.Name: func() error { return o.change("QPAYNET_FEE_PPM", "0") },
		fsm.RemoveMember.Name:        func() error { return bank.Submit(o.Bank, fsm.RemoveMember, fsm.Removal{Node: "node-1"}) },
		fsm.LetVote.Name:             func() error { return bank.Submit(o.Bank, fsm.LetVote, fsm.Voters{Nodes: []string{"node-2"}}) },
		identity.GrantRole.Name: func() error {
			return bank.Submit(o.Bank, identity.GrantRole, identity.RoleChange{Subject: customer, Role: identity.Auditor})
		},
		identity.ResetFactor.Name: func() error { return bank.Submit(o.Bank, identity.ResetFactor, customer) },
		identity.OfferReset.Name:  func() error { return bank.Submit(o.Bank, identity.OfferReset, administrator) },
	} {
		o.As(shared)
		if err := act(); !errors.Is(err, fsm.ErrUnknownOperator) {
			t.Errorf("%s of nobody: %v", command, err)
		}
		o.As(ann)
		id := o.wants(command, act)
		o.Equal(o.wants(command, act), id) // asking again is the same wish
		for _, same := range []fsm.Actor{ann, elsewhere} {
			o.As(same)
			fsmtest.Rejects(o.Machine, approval.ApproveDanger, approval.Decide{ID: id}, identity.ErrSecondPerson)
			fsmtest.Rejects(o.Machine, approval.RejectDanger, approval.Decide{ID: id}, identity.ErrSecondPerson)
		}
		o.As(bob)
		done := fsmtest.Must(o.Machine, approval.ApproveDanger, approval.Decide{ID: id})
		o.Equal([]any{done.Status, done.AskedBy, done.DecidedBy}, []any{approval.Approved, store.ID("ann"), store.ID("bob")})
		o.Read(func(v *store.View) {
			length, _ := fsm.AuditLength(v)
			row := fsm.Audit(v, length-2, 1)[0]
			o.Equal([]any{row.Command, row.Actor.From, row.Second, row.Refused}, []any{command, "ann@a", "bob@b", ""})
		})
	}
	o.Equal(o.value(settings.TransferFee.Setting), "0")
	// What puts nothing in danger is done at once.
	fsmtest.Must(o.Machine, identity.RevokeRole, identity.RoleChange{Subject: customer, Role: identity.Auditor})
	if err := o.change("AEVION_RATE_CSV", "7"); err != nil {
		t.Error(err)
	}
}

func TestACustomersAccountAndLimitsTakeTwoFromVersion7On(t *testing.T) {
	for _, isUpgraded := range []bool{false, true} {
		b := bank.New(t, fsmtest.Options{Version: 6})
		b.Set(settings.LegacyStrictDualControl.Name, "0")
		if isUpgraded {
			b.FinalizeUpgrade()
		}
		o := control(b)
		customer := identity.Subject{Tenant: identity.AEVION, User: store.ID(o.customer.ID)}
		errReset, errVerify := bank.Submit(b, identity.OfferReset, customer), bank.Submit(b, identity.VerifyEmail, customer)
		fsmtest.Must(b.Machine, identity.SuspendUser, customer)
		for i, err := range []error{errReset, errVerify, bank.Submit(b, identity.ResumeUser, customer), o.change("QPAYNET_MAX_TRANSFER", "7")} {
			if errors.Is(err, fsm.ErrSecondOperator) != isUpgraded || err != nil && !isUpgraded {
				t.Errorf("act %d, upgraded %t: %v", i, isUpgraded, err)
			}
		}
	}
}

// TestVerifyingAnAddressIsNoWayToARole registers the address of an administrator that was
// listed and never came.
func TestOneOperatorCannotTakeAnInvitedAccountByAReset(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	b.Set(settings.LegacyStrictDualControl.Name, "0")
	o := control(b)
	invitee := fsmtest.Must(o.Machine, identity.OpenAccount, identity.Invitee{Tenant: identity.AEVION, User: identity.Register{Email: "cfo"}, Role: identity.Auditor})
	o.wants(identity.OfferReset.Name, func() error {
		return bank.Submit(b, identity.OfferReset, identity.Subject{Tenant: identity.AEVION, User: invitee.ID})
	})
}

func TestVerifyingAnAddressIsNoWayToARole(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	b.Set("AEVION_REQUIRE_VERIFIED_EMAIL", "1")
	b.Set(settings.LegacyStrictDualControl.Name, "0")
	o := control(b)
	for user, dangerous := range map[string]bool{o.first.ID: true, o.customer.ID: false} {
		err := bank.Submit(b, identity.VerifyEmail, identity.Subject{Tenant: identity.AEVION, User: store.ID(user)})
		if errors.Is(err, fsm.ErrSecondOperator) != dangerous {
			t.Errorf("%s: %v", user, err)
		}
	}
}

// TestTwoWhoWantTheSameNeedNoApproval is how the removal of a member is approved: the
// leader asks for it anew once it knows that enough voters remain.
func TestTwoWhoWantTheSameNeedNoApproval(t *testing.T) {
	o := control(bank.New(t, fsmtest.Options{}))
	id := o.wants(settings.UpdateSettings.Name, func() error { return o.change("QPAYNET_FEE_PPM", "0") })
	o.As(bob)
	if err := o.change("QPAYNET_FEE_PPM", "0"); err != nil {
		t.Fatal(err)
	}
	o.Equal(o.value(settings.TransferFee.Setting), "0")
	fsmtest.Rejects(o.Machine, approval.ApproveDanger, approval.Decide{ID: id}, approval.ErrDecided)
}

func TestAloneIsLoudAndTakesAnHour(t *testing.T) {
	o := control(bank.New(t, fsmtest.Options{}))
	id := o.wants(settings.UpdateSettings.Name, func() error { return o.change("QPAYNET_FEE_PPM", "0") })
	fsmtest.Must(o.Machine, approval.PrepareAlone, approval.Decide{ID: id})
	alarm := fsm.AlarmChange{Kind: fsm.ActsAlone, Node: string(id)}
	o.Advance(approval.AlonePause - store.Minute)
	fsmtest.Rejects(o.Machine, approval.ApproveDanger, approval.Decide{ID: id}, identity.ErrSecondPerson)
	again := fsmtest.Must(o.Machine, approval.PrepareAlone, approval.Decide{ID: id}) // the hour does not begin anew
	o.Advance(store.Minute)
	o.Equal(again.AloneFrom <= o.Clock, true)
	fsmtest.Must(o.Machine, approval.ApproveDanger, approval.Decide{ID: id})
	o.Equal(o.value(settings.TransferFee.Setting), "0")
	// The alarm stays until two end it.
	end := o.wants(fsm.DisarmAlarm.Name, func() error { return bank.Submit(o.Bank, fsm.DisarmAlarm, alarm) })
	fsmtest.Rejects(o.Machine, approval.PrepareAlone, approval.Decide{ID: end}, approval.ErrNeverAlone)
	o.Read(func(v *store.View) { o.Equal(len(fsm.Alarms(v)), 1) })
	o.As(bob)
	fsmtest.Must(o.Machine, approval.ApproveDanger, approval.Decide{ID: end})
	o.Read(func(v *store.View) { o.Equal(len(fsm.Alarms(v)), 0) })
}

func TestWishesOfOperatorsExpireInADay(t *testing.T) {
	o := control(bank.New(t, fsmtest.Options{}))
	ask := func() error { return o.change("QPAYNET_FEE_PPM", "0") }
	id := o.wants(settings.UpdateSettings.Name, ask)
	o.Advance(approval.OperatorLifetime)
	o.As(bob)
	fsmtest.Rejects(o.Machine, approval.ApproveDanger, approval.Decide{ID: id}, approval.ErrDecided)
	o.wants(settings.UpdateSettings.Name, ask) // nobody wants it any more but bob
}

// TestNoNodeChangesWhatTwoOperatorsGuard restarts a node with another environment.
func TestNoNodeChangesWhatTwoOperatorsGuard(t *testing.T) {
	o := control(bank.New(t, fsmtest.Options{}))
	o.AsNode(func() {
		done := fsmtest.Must(o.Machine, settings.UpdateSettings, settings.Update{By: "environment", Changes: []settings.Change{
			{Name: settings.DualControl.Name, Text: "0"}, {Name: "QPAYNET_FEE_PPM", Text: "0"}, {Name: "AEVION_RATE_CSV", Text: "7"},
		}})
		o.Equal(done, settings.Updated{Count: 1, Kept: []string{settings.DualControl.Name, "QPAYNET_FEE_PPM"}})
	})
	o.Equal(o.value(settings.DualControl.Setting), "1")
}

// TestWhileWritesAreFrozenTwoStillMendTheCluster approves what works during an alarm, and
// only that.
func TestWhileWritesAreFrozenTwoStillMendTheCluster(t *testing.T) {
	o := control(bank.New(t, fsmtest.Options{}))
	fee := o.wants(settings.UpdateSettings.Name, func() error { return o.change("QPAYNET_FEE_PPM", "0") })
	role := o.wants(identity.GrantRole.Name, func() error {
		return bank.Submit(o.Bank, identity.GrantRole, identity.RoleChange{
			Subject: identity.Subject{Tenant: identity.AEVION, User: store.ID(o.customer.ID)}, Role: identity.Auditor})
	})
	o.AsNode(func() { fsmtest.Must(o.Machine, fsm.RaiseAlarm, fsm.AlarmChange{Kind: fsm.Diverged, Node: "node-1"}) })
	o.As(bob)
	fsmtest.Must(o.Machine, approval.ApproveDanger, approval.Decide{ID: fee})
	fsmtest.Rejects(o.Machine, approval.ApproveDanger, approval.Decide{ID: role}, fsm.ErrWriteFrozen)
}
