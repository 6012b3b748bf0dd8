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
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

// meanwhile has, for each task that can wait, something that must stop its approval, and the refusal.
var meanwhile = map[string]struct {
	happens func(o *office, t *clerk.Task)
	refusal *fsm.Rejection
}{
	"approve a payout": {func(o *office, t *clerk.Task) {
		o.byTwoOperators(clerk.TaskOf("", payment.SupplyAddress, payment.Addressed{Tenant: "shop", Payout: clerk.InputOf(t, book.ApprovePayout).ID, Address: "other"}))
	}, approval.ErrStale},
	"supply an address": {func(o *office, t *clerk.Task) {
		o.byTwoOperators(clerk.TaskOf("", book.ApprovePayout, book.OfPayout{ID: clerk.InputOf(t, payment.SupplyAddress).Payout}))
	}, approval.ErrStale},
	"end a payout in doubt": {func(o *office, t *clerk.Task) {
		paid := payment.Verdict{Payout: clerk.InputOf(t, payment.ImportOutcomes).Rows[0].Payout, Finding: payment.Paid}
		bank.By(o.Bank, bank.Root, payment.RecordVerdicts, payment.Verdicts{Tenant: "shop", Rows: []payment.Verdict{paid}})
	}, approval.ErrStale},
	"book a line": {func(o *office, _ *clerk.Task) { o.Book(bank.Move("cash", "bob", 70)) }, approval.ErrStale},
	"correct":     {func(o *office, _ *clerk.Task) { o.Book(bank.Move("ann", "bob", 5)) }, approval.ErrStale},
	"reverse": {func(o *office, _ *clerk.Task) {
		o.Book(bank.Move("cash", "ann", 2000))
		o.Book(bank.Move("ann", "cash", 1000))
	}, approval.ErrStale},
	"undo a line": {func(o *office, _ *clerk.Task) { o.Book(bank.Move("bob", "ann", 70)) }, approval.ErrStale},
	"open an account": {func(o *office, t *clerk.Task) {
		fsmtest.Must(o.Machine, book.OpenAccount, clerk.InputOf(t, book.OpenAccount))
	}, book.ErrAccountExists},
	"thaw":            {func(o *office, _ *clerk.Task) { bank.By(o.Bank, o.second, clerk.Do, freezing("ann", ledger.Frozen)) }, approval.ErrDecided},
	"requeue a batch": {doneByOperators, payment.ErrNotRequeued},
	"dismiss a line":  {doneByOperators, payment.ErrNoUnmatched},
	"reopen a line":   {doneByOperators, payment.ErrNotDismissed},
	"accept a file":   {doneByOperators, link.ErrNotWaiting},
	"dismiss a file":  {doneByOperators, link.ErrNotWaiting},
	"weaken a list":   {doneByOperators, screening.ErrOtherImport},
	"import a file":   {doneByOperators, nil}, // Each line is compared when it is imported.
}

func doneByOperators(o *office, t *clerk.Task) { o.byTwoOperators(*t) }

func (o *office) byTwoOperators(t clerk.Task) {
	o.Helper()
	var refusal *fsm.Rejection
	for _, from := range []string{"erin@a", "finn@b"} {
		who := fsm.Actor{Kind: fsm.Operator, ID: "coffer", From: from}
		refusal = o.Apply(fsm.Request{Command: t.Command, Payload: t.Payload, Actor: who, RequestID: fsm.NewRequestID()})[0].Rejection
		if refusal == nil {
			return
		}
	}
	o.Fatal(refusal)
}

func askUnderDualControl(t *testing.T, g guard) (o *office, task clerk.Task, wish store.ID) {
	o = open(bank.New(t, fsmtest.Options{}), strings.Fields(g.roles)[0])
	o.As(o.program)
	task = g.prepare(o)
	o.byTwoOperators(clerk.TaskOf("", settings.UpdateSettings, settings.Update{Changes: []settings.Change{{Name: settings.DualControl.Name, Text: "1"}}}))
	wish = bank.By(o.Bank, o.first, clerk.Do, task).Wish
	o.As(o.program)
	return o, task, wish
}

func TestEachTaskDoesWhatItsCardSaysOrNothing(t *testing.T) {
	walked := map[string]bool{}
	for name, g := range guards {
		t.Run(name, func(t *testing.T) {
			o, task, wish := askUnderDualControl(t, g)
			walked[task.Command] = true
			if wish == "" {
				return
			}
			card := o.Card(wish)
			o.Advance(2 * store.Day)
			o.Book(bank.Move("cash", "ann", 70), bank.Move("cash", "bob", 5))
			if task.Command == book.BookLine.Name {
				otherLine := book.LineBooking{Line: o.StateLine(70, payment.Receipt{}), Postings: []book.Posting{bank.Move("cash", "bob", 70)}}
				fsmtest.Must(o.Machine, book.BookLine, otherLine)
			}
			o.Equal(o.ApproveCard(o.second, wish, card), nil)

			o, task, wish = askUnderDualControl(t, g)
			card = o.Card(wish)
			relevant := meanwhile[name]
			relevant.happens(o, &task)
			err := o.ApproveCard(o.second, wish, card)
			if relevant.refusal == nil && err != nil || relevant.refusal != nil && !relevant.refusal.Is(err) {
				t.Fatalf("got %v, want %v", err, relevant.refusal)
			}
			if approval.ErrStale.Is(err) {
				renewed := bank.By(o.Bank, o.second, approval.RenewWish, approval.Decide{ID: wish}).ID
				o.Equal(identity.ErrSecondPerson.Is(o.ApproveCard(o.second, renewed, o.Card(renewed))), true)
				o.Equal(o.ApproveCard(o.first, renewed, o.Card(renewed)), nil)
			}
		})
	}
	for name, h := range modules.Handlers() {
		if len(h.Guard().Roles) > 0 && h.Guard().Staff == nil {
			t.Errorf("the guard of %s has Roles, and so needs Staff", name)
		}
		if h.Guard().Staff != nil && !walked[name] {
			t.Errorf("%s is a task of staff, and has no row in guards", name)
		}
	}
}

func TestOnlyItsAuthorWithdrawsARequestAlsoWhileWritesAreFrozen(t *testing.T) {
	o, _, wish := askUnderDualControl(t, guards["correct"])
	request := approval.Decide{ID: wish}
	o.AsNode(func() { fsmtest.Must(o.Machine, fsm.RaiseAlarm, fsm.AlarmChange{Kind: fsm.NoSpace, Node: "node-1"}) })
	o.As(o.second)
	_ = fsmtest.Rejects(o.Machine, approval.WithdrawWish, request, approval.ErrNotAuthor)
	ended := bank.By(o.Bank, o.first, approval.WithdrawWish, request)
	o.Equal([]any{ended.Status, ended.Ending}, []any{approval.Expired, approval.Withdrawn})
}

func TestARequestFromBeforeFinalizingEndsUnderTheOldRules(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{Version: 4}), identity.Accountant)
	wish := bank.By(o.Bank, o.first, clerk.Do, o.correction(5)).Wish
	bank.By(o.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
	o.As(o.program)
	o.Book(bank.Move("ann", "bob", 5))
	var review approval.Review
	o.Read(func(v *store.View) {
		w, _ := approval.Get(v, identity.AEVION, wish)
		review = w.Review(v, o.Clock, o.Machine.Machine().Preview)
	})
	o.Equal(len(review.Asked.Postings), 1)
	o.Equal(o.ApproveCard(o.second, wish, review.Asked), nil)
}

func TestOnlyStaffEndAFreezeByStaff(t *testing.T) {
	o := open(bank.New(t, fsmtest.Options{Version: 6}), identity.Treasurer)
	o.Set(settings.LegacyGuardLevel.Name, "4")
	status := func(name string, s ledger.Flags) book.Change {
		return book.Change{Name: name, SetStatus: true, Status: s}
	}
	forced := func(to string) book.Draft {
		return book.Draft{Postings: []book.Posting{bank.Move("ann", to, 5)}, Force: true}
	}
	bank.By(o.Bank, o.first, clerk.Do, freezing("ann", ledger.Frozen))
	bank.By(o.Bank, o.program, book.Post, forced("bob"))
	atLevel4 := bank.By(o.Bank, o.program, book.ChangeAccount, status("ann", 0))
	o.Equal(book.StatusOf(&atLevel4.State), "open")

	bank.By(o.Bank, o.program, book.ChangeAccount, status("ann", ledger.Frozen))
	bank.By(o.Bank, o.first, clerk.Do, freezing("ann", ledger.Frozen))
	bank.By(o.Bank, o.first, clerk.Do, freezing("bob", ledger.Frozen))
	o.FinalizeUpgrade()
	o.As(o.program)
	afterOwnThaw := fsmtest.Must(o.Machine, book.ChangeAccount, status("ann", 0))
	o.Equal(book.StatusOf(&afterOwnThaw.State), "frozen")
	_ = fsmtest.Rejects(o.Machine, book.ChangeAccount, status("ann", 0), ledger.ErrFrozen)
	_ = fsmtest.Rejects(o.Machine, book.ChangeAccount, status("bob", ledger.Closed), ledger.ErrFrozen)
	_ = fsmtest.Rejects(o.Machine, book.Post, forced("bob"), ledger.ErrFrozen)
	fsmtest.Must(o.Machine, book.Post, forced("cash"))
}
