package clerk_test

import (
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

// office is the bound ledger shop, in which ann has 10.00 EUR, and two people with some roles.
type office struct {
	*bank.Bank
	program, first, second fsm.Actor
	deposit                book.Booked
}

func open(b *bank.Bank, roles ...string) *office {
	o := &office{Bank: b}
	o.first = o.hire("first", roles...)
	o.second = o.hire("second", roles...)
	key := b.CreateLedger("shop")
	o.program = key.Actor()
	b.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash")
	b.OpenAccounts(ledger.Liability, "EUR", 0, "ann", "bob")
	o.deposit = b.Book(bank.Move("cash", "ann", 1000))
	bank.By(b, bank.Root, book.Bind, bank.Binding("shop"))
	b.Set(settings.FourEyes.Name, "1")
	return o
}

func (o *office) hire(name string, roles ...string) fsm.Actor {
	who := o.Register(name + "@example.org")
	for _, role := range roles {
		bank.By(o.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: who.Tenant, User: store.ID(who.ID)}, Role: role})
	}
	return who
}

func (o *office) correction(amount ledger.Amount) clerk.Task {
	return clerk.TaskOf("shop", book.Post, book.Draft{Postings: []book.Posting{bank.Move("ann", "bob", amount)}, Day: ledger.DayOf(o.Clock)})
}

func freezing(account string, status ledger.Flags) clerk.Task {
	return clerk.TaskOf("shop", book.ChangeAccount, book.Change{Name: account, SetStatus: true, Status: status})
}

// guard is one row of the table of what staff can do.
type guard struct {
	roles    string // that may ask for it
	takesTwo bool
	prepare  func(o *office) clerk.Task // as the ledger's program
}

func heldFile(o *office) link.Acceptance {
	file := link.File{Tenant: "shop", SHA256: link.Hash(strings.Repeat("a", 64)), Status: link.Held}
	days := link.Calendar{Cutoffs: []int64{9 * 3600}, Zone: "UTC", Weekdays: 0b0111110}
	bank.By(o.Bank, bank.Root, link.Set, link.Config{Tenant: "shop", Send: "file:///in", Fetch: "file:///out", Every: store.Minute, Silence: store.Hour, Calendar: days})
	l := bank.By(o.Bank, bank.Root, link.Start, link.Starting{Tenant: "shop", Revision: 1})
	o.AsNode(func() {
		fsmtest.Must(o.Machine, link.RecordBacklog, link.Backlog{Link: l.Ref(), Files: []link.File{file}})
	})
	return link.Acceptance{Tenant: "shop", Hash: file.SHA256}
}

func payoutInDoubt(o *office) store.ID {
	id := o.PayOut("doubt", "ann", 50).ID
	bank.By(o.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: "shop"})
	bank.By(o.Bank, bank.Root, payment.RecordVerdicts, payment.Verdicts{Tenant: "shop", Rows: []payment.Verdict{{Payout: id, Finding: payment.Duplicate, Reason: "sealed"}}})
	return id
}

func listImport(o *office, removed int64) clerk.Task {
	in := o.NextVersion(o.ImportList().List, screening.Stop)
	in.Version.Removed = removed
	in.Shrink = true
	return clerk.TaskOf("", screening.Switch, in)
}

var guards = map[string]guard{
	"approve a payout": {identity.Treasurer, false, func(o *office) clerk.Task {
		return clerk.TaskOf("shop", book.ApprovePayout, o.PayOut("large", "ann", 500))
	}},
	"reject a payout": {identity.Treasurer, false, func(o *office) clerk.Task {
		return clerk.TaskOf("shop", book.RejectPayout, o.PayOut("large", "ann", 500))
	}},
	"supply an address": {identity.Treasurer, true, func(o *office) clerk.Task {
		return clerk.TaskOf("shop", payment.SupplyAddress, payment.Addressed{Tenant: "shop", Payout: o.PayOut("large", "ann", 500).ID, Address: "sealed"})
	}},
	"end a payout in doubt": {identity.Treasurer, true, func(o *office) clerk.Task {
		rows := []payment.Outcome{{Payout: payoutInDoubt(o), Returned: true, External: "LETTER"}}
		return clerk.TaskOf("shop", payment.ImportOutcomes, payment.Outcomes{Tenant: "shop", Rows: rows})
	}},
	"requeue a batch": {identity.Treasurer, true, func(o *office) clerk.Task {
		o.PayOut("refused", "ann", 50)
		b := bank.By(o.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: "shop"})
		return clerk.TaskOf("shop", payment.RequeueBatch, payment.Requeuing{Tenant: "shop", Number: b.Number, Reference: "LETTER"})
	}},
	"book a line": {identity.Treasurer, true, func(o *office) clerk.Task {
		return clerk.TaskOf("shop", book.BookLine, book.LineBooking{Line: o.StateLine(70, payment.Receipt{}), Postings: []book.Posting{bank.Move("cash", "bob", 70)}})
	}},
	"dismiss a line": {identity.Treasurer, true, func(o *office) clerk.Task {
		return clerk.TaskOf("shop", payment.EndUnmatched, payment.Ending{ID: o.StateLine(70, payment.Receipt{}), Reason: "sealed"})
	}},
	"reopen a line": {identity.Treasurer, true, func(o *office) clerk.Task {
		line := o.StateLine(70, payment.Receipt{})
		bank.By(o.Bank, bank.Root, payment.EndUnmatched, payment.Ending{ID: line, Reason: "sealed"})
		return clerk.TaskOf("shop", payment.ReopenLine, payment.Reopening{ID: line})
	}},
	"undo a line": {identity.Treasurer, true, func(o *office) clerk.Task {
		line := o.StateLine(70, payment.Receipt{})
		fsmtest.Must(o.Machine, book.BookLine, book.LineBooking{Line: line, Postings: []book.Posting{bank.Move("cash", "bob", 70)}})
		return clerk.TaskOf("shop", book.UndoLine, book.Undoing{Line: line})
	}},
	"open an account": {identity.Accountant, true, func(*office) clerk.Task {
		return clerk.TaskOf("shop", book.OpenAccount, book.Opening{Name: "loan", Kind: ledger.Liability, Currency: "EUR"})
	}},
	"import a file": {identity.Treasurer, true, func(*office) clerk.Task {
		return clerk.TaskOf("", payment.AllowFile, payment.WantedFile{Tenant: "shop", SHA256: "hash"})
	}},
	"accept a file":  {identity.Treasurer, true, func(o *office) clerk.Task { return clerk.TaskOf("", link.Accept, heldFile(o)) }},
	"dismiss a file": {identity.Treasurer, true, func(o *office) clerk.Task { return clerk.TaskOf("", link.Dismiss, heldFile(o)) }},
	"stop a link":    {identity.Treasurer, false, func(o *office) clerk.Task { return clerk.TaskOf("", link.Stop, link.Named{Tenant: heldFile(o).Tenant}) }},
	"correct":        {identity.Accountant, true, func(o *office) clerk.Task { return o.correction(5) }},
	"reverse": {identity.Accountant, true, func(o *office) clerk.Task {
		return clerk.TaskOf("shop", book.Reverse, book.Reversal{ID: o.deposit.ID, Draft: book.Draft{Day: ledger.DayOf(o.Clock)}})
	}},
	"freeze": {"screening-officer treasurer", false, func(*office) clerk.Task { return freezing("ann", ledger.Frozen) }},
	"thaw": {"screening-officer treasurer", true, func(o *office) clerk.Task {
		fsmtest.Must(o.Machine, book.ChangeAccount, book.Change{Name: "ann", SetStatus: true, Status: ledger.Frozen})
		return freezing("ann", 0)
	}},
	"import a list": {identity.ScreeningOfficer, false, func(o *office) clerk.Task { return listImport(o, 0) }},
	"weaken a list": {identity.ScreeningOfficer, true, func(o *office) clerk.Task { return listImport(o, 1) }},
	"disarm an alarm that has frozen writes": {identity.OnCall, false, func(o *office) clerk.Task {
		alarm := fsm.AlarmChange{Kind: fsm.NoSpace, Node: "node-1"}
		o.AsNode(func() { fsmtest.Must(o.Machine, fsm.RaiseAlarm, alarm) })
		return clerk.TaskOf("", fsm.DisarmAlarm, alarm)
	}},
}

func TestEachTaskTakesItsRoleAndItsSecondPerson(t *testing.T) {
	for name, g := range guards {
		t.Run(name, func(t *testing.T) {
			o := open(bank.New(t, fsmtest.Options{}), strings.Fields(g.roles)[0])
			var otherRoles []string
			for _, role := range identity.RoleNames(identity.AEVION) {
				if !strings.Contains(g.roles, role) {
					otherRoles = append(otherRoles, role)
				}
			}
			other := o.hire("other", otherRoles...)
			o.As(o.program)
			task := g.prepare(o)
			for _, who := range []fsm.Actor{other, o.program, bank.Root} {
				o.As(who)
				_ = fsmtest.Rejects(o.Machine, clerk.Do, task, identity.ErrForbidden)
			}
			wish := approval.Decide{ID: bank.By(o.Bank, o.first, clerk.Do, task).Wish}
			o.Equal(wish.ID != "", g.takesTwo)
			if !g.takesTwo {
				return
			}
			o.As(o.first)
			_ = fsmtest.Rejects(o.Machine, approval.ApproveWish, wish, identity.ErrSecondPerson)
			for _, who := range []fsm.Actor{other, bank.Root} { // A request is approved where it was made.
				o.As(who)
				_ = fsmtest.Rejects(o.Machine, approval.ApproveWish, wish, approval.ErrNotFound)
			}
			o.Equal(bank.By(o.Bank, o.second, approval.ApproveWish, wish).Status, approval.Approved)
		})
	}
}

func TestStaffAskForNoMoreThanTheirTask(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}), identity.Treasurer, identity.Accountant, identity.ScreeningOfficer)
	forced := book.Draft{Postings: []book.Posting{bank.Move("bob", "ann", 5)}, Day: ledger.DayOf(o.Clock), Force: true}
	o.As(o.first)
	for _, task := range []clerk.Task{
		clerk.TaskOf("shop", book.Post, forced),
		clerk.TaskOf("shop", book.Reverse, book.Reversal{ID: o.deposit.ID, Draft: forced, Force: true}),
		clerk.TaskOf("shop", book.BookLine, book.LineBooking{Force: true}),
		clerk.TaskOf("shop", book.ChangeAccount, book.Change{Name: "bob", SetStatus: true, Status: ledger.Frozen, SetOverdraft: true, Overdraft: book.Unlimited}),
		freezing("bob", ledger.Closed),
		clerk.TaskOf("shop", book.Bind, bank.Binding("shop")),
	} {
		_ = fsmtest.Rejects(o.Machine, clerk.Do, task, clerk.ErrNoTask)
	}
}

func TestThawingReopensNoAccountThatWasClosedMeanwhile(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{Version: 6}), identity.Treasurer)
	bank.By(o.Bank, o.first, clerk.Do, freezing("bob", ledger.Frozen))
	wish := bank.By(o.Bank, o.first, clerk.Do, freezing("bob", 0)).Wish
	o.Set(settings.LegacyGuardLevel.Name, "4") // At level 5 a key cannot close it.
	bank.By(o.Bank, o.program, book.ChangeAccount, book.Change{Name: "bob", SetStatus: true, Status: ledger.Closed})
	o.FinalizeUpgrade()
	o.As(o.second)
	_ = fsmtest.Rejects(o.Machine, approval.ApproveWish, approval.Decide{ID: wish}, clerk.ErrAccountState)
}

func TestARequestToThawLiftsNoNewerFreeze(t *testing.T) {
	freeze := book.Change{Name: "bob", SetStatus: true, Status: ledger.Frozen}
	thaw := book.Change{Name: "bob", SetStatus: true}
	for name, freezeAgain := range map[string]func(*office){
		"by staff after a thaw": func(o *office) {
			o.Set(settings.LegacyGuardLevel.Name, "4") // At level 5 a key cannot thaw it.
			bank.By(o.Bank, o.program, book.ChangeAccount, thaw)
			bank.By(o.Bank, o.second, clerk.Do, freezing("bob", ledger.Frozen))
		},
		"by the ledger's program": func(o *office) { bank.By(o.Bank, o.program, book.ChangeAccount, freeze) },
	} {
		t.Run(name, func(t *testing.T) {
			o := open(bank.New(t, fsmtest.Options{Version: 6}), identity.Treasurer)
			bank.By(o.Bank, o.first, clerk.Do, freezing("bob", ledger.Frozen))
			older := bank.By(o.Bank, o.first, clerk.Do, freezing("bob", 0)).Wish
			freezeAgain(o)
			o.FinalizeUpgrade()
			o.As(o.second)
			_ = fsmtest.Rejects(o.Machine, approval.ApproveWish, approval.Decide{ID: older}, approval.ErrDecided)

			newer := bank.By(o.Bank, o.first, clerk.Do, freezing("bob", 0)).Wish
			bank.By(o.Bank, o.first, clerk.Do, freezing("ann", ledger.Frozen))
			bank.By(o.Bank, o.second, approval.ApproveWish, approval.Decide{ID: newer})
		})
	}
}

func TestACorrectionIsNotBookedIntoAMonthThatWasClosedMeanwhile(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{Version: 6}), identity.Accountant) // From version 7 on, the closing is refused.
	day := ledger.DayOf(o.Clock)
	wish := bank.By(o.Bank, o.first, clerk.Do, o.correction(5)).Wish
	o.Advance(2 * store.Day)
	o.CloseThrough("shop", day)
	o.FinalizeUpgrade()
	o.Advance(store.Day)
	o.CloseThrough("shop", day+1) // A request that is stranded already stops no later closing.
	o.As(o.second)
	_ = fsmtest.Rejects(o.Machine, approval.ApproveWish, approval.Decide{ID: wish}, book.ErrPeriodClosed)
}

func TestEndingADoubtEndsTheWaitOfNoLine(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}), identity.Treasurer)
	o.As(o.program)
	outcome := payment.Outcome{Payout: payoutInDoubt(o), Returned: true}
	line := o.StateLine(50, payment.Receipt{})
	o.Read(func(v *store.View) { outcome.External = payment.UnmatchedByID(v, line).External })
	o.As(o.first)
	task := clerk.TaskOf("shop", payment.ImportOutcomes, payment.Outcomes{Tenant: "shop", Rows: []payment.Outcome{outcome}})
	_ = fsmtest.Rejects(o.Machine, clerk.Do, task, clerk.ErrNamesLine)
}

func TestAnOfficerApprovesNothingOnceTheSettingIsOff(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{}), identity.Treasurer)
	officer := o.hire("officer", identity.ScreeningOfficer)
	bank.By(o.Bank, o.first, clerk.Do, freezing("bob", ledger.Frozen))
	wish := bank.By(o.Bank, o.first, clerk.Do, freezing("bob", 0)).Wish
	o.Set(settings.StaffTasks.Name, "0")
	o.As(officer)
	_ = fsmtest.Rejects(o.Machine, approval.ApproveWish, approval.Decide{ID: wish}, clerk.ErrSwitchedOff)
}

func TestRefusals(t *testing.T) {
	correcting := func(role string, before func(*office)) func(*bank.Bank) error {
		return func(b *bank.Bank) error {
			o := open(b, role)
			before(o)
			b.As(o.first)
			return bank.Submit(b, clerk.Do, o.correction(5))
		}
	}
	bank.CheckRefusals(t, "clerk.", []bank.Refusal{
		bank.On(clerk.Do.Name, "forbidden", correcting(identity.Treasurer, func(*office) {})),
		bank.On(clerk.Do.Name, "staff_tasks_off", correcting(identity.Accountant, func(o *office) { o.Set(settings.StaffTasks.Name, "0") })),
		bank.On(clerk.Do.Name, "already_asked", correcting(identity.Accountant, func(o *office) { bank.By(o.Bank, o.second, clerk.Do, o.correction(5)) })),
		bank.On(clerk.Do.Name, "no_task_of_staff", func(b *bank.Bank) error { return bank.Submit(b, clerk.Do, clerk.TaskOf("", book.Bind, book.Binding{})) }),
		bank.On(clerk.EndImport.Name, "not_permitted", func(b *bank.Bank) error { return bank.Submit(b, clerk.EndImport, clerk.FileID{}) }),
	})
}
