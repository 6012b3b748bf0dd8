package clerk

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

// Rule is how a task is carried out now.
type Rule struct {
	// Subject names what the task is about. It is the id of a payout or of a waiting line, or what a function below returns.
	Subject   string
	TakesTwo  bool
	needsKey  bool // the command is one of a ledger's keys, and not one of operators
	keepsNote bool // as a Remark
}

// kind is one command that staff may submit.
type kind struct {
	roles []string
	rule  func(store.Reader, *Task) (Rule, error)
}

var (
	treasurers  = []string{identity.Treasurer}
	accountants = []string{identity.Accountant}
)

var kinds = map[string]kind{
	book.ApprovePayout.Name:     {treasurers, approvalRule},
	book.RejectPayout.Name:      {treasurers, rejectionRule},
	payment.SupplyAddress.Name:  {treasurers, addressRule},
	payment.ImportOutcomes.Name: {treasurers, outcomeRule},
	book.BookLine.Name:          {treasurers, bookingRule},
	payment.EndUnmatched.Name:   {treasurers, dismissalRule},
	payment.AllowFile.Name:      {treasurers, uploadRule},
	link.Accept.Name:            {treasurers, heldFileRule},
	link.Dismiss.Name:           {treasurers, heldFileRule},
	link.Stop.Name:              {treasurers, aloneRule},
	book.Post.Name:              {accountants, correctionRule},
	book.Reverse.Name:           {accountants, reversalRule},
	book.ChangeAccount.Name:     {[]string{identity.Treasurer, identity.ScreeningOfficer}, freezeRule},
	screening.Switch.Name:       {[]string{identity.ScreeningOfficer}, listRule},
	fsm.DisarmAlarm.Name:        {[]string{identity.OnCall}, alarmRule},
}

// Rejections are all that Do can answer, with those of the commands that it runs.
var Rejections = slices.Concat(
	Do.Rejects, fsm.Rejections{ErrAccountState, ErrNamesLine, fsm.ErrUnknownOperator}, book.ApprovePayout.Rejects, payment.ImportOutcomes.Rejects, book.BookLine.Rejects,
	payment.EndUnmatched.Rejects, link.Accept.Rejects, link.Dismiss.Rejects, book.Post.Rejects, book.Reverse.Rejects, book.ChangeAccount.Rejects,
	screening.Switch.Rejects, fsm.DisarmAlarm.Rejects,
)

// ErrAccountState refuses to freeze an account that is not open, and to thaw one that nobody has frozen.
var ErrAccountState = fsm.Reject(fsm.Conflict, "account_in_other_state")

// ErrNamesLine refuses to end a doubt under the bank's id of a waiting line. The command would end that line's wait too, even under screening.
var ErrNamesLine = fsm.Reject(fsm.Conflict, "reference_of_waiting_line")

func rolesOf(command string) []string { return kinds[command].roles }

// RolesFor lists the roles that may ask for a command now, or approve it. It is empty for a command that is no task of staff.
func RolesFor(r store.Reader, command string) []string {
	if store.VersionOf(r) < Since {
		return nil
	}
	needsSetting := func(role string) bool { return role == identity.Accountant || role == identity.ScreeningOfficer }
	roles := slices.Clone(rolesOf(command))
	if settings.StaffTasks.Of(r) {
		return roles
	}
	return slices.DeleteFunc(roles, needsSetting)
}

// Rule says how the task would be carried out now. Its error says that the task's object has changed, or that the input holds more
// than staff may ask for. The command itself checks all else. It reads no archived history.
func (t *Task) Rule(r store.Reader) (Rule, error) {
	k, known := kinds[t.Command]
	if !known {
		return Rule{}, ErrNoTask
	}
	rule, err := k.rule(r, t)
	hasSecondPeople := (&approval.Act{Strict: true}).TakesTwo(r) // A developer plays both.
	rule.TakesTwo = rule.TakesTwo && hasSecondPeople
	return rule, err
}

func aloneRule(store.Reader, *Task) (Rule, error) { return Rule{}, nil }

// payoutRule checks that a payout is one of the task's ledger, and that it is in a state for the task.
func payoutRule(r store.Reader, t *Task, id store.ID, fits func(*payment.Payment) bool) (Rule, error) {
	rule := Rule{Subject: string(id), TakesTwo: true}
	p, err := book.FindPayout(r, t.Ledger, id)
	if err == nil && !fits(&p.State) {
		err = payment.ErrPayoutState.With(fsm.Text("currentStatus", p.Status()))
	}
	return rule, err
}

// approvalRule counts the ledger's program, which has ordered the payout, as the first person. Dual control wants two people beside it.
func approvalRule(r store.Reader, t *Task) (Rule, error) {
	isRequested := func(p *payment.Payment) bool { return p.Status == payment.Requested }
	rule, err := payoutRule(r, t, InputOf(t, book.ApprovePayout).ID, isRequested)
	rule.TakesTwo = settings.DualControl.Of(r)
	return rule, err
}

func rejectionRule(_ store.Reader, t *Task) (Rule, error) {
	return Rule{Subject: string(InputOf(t, book.RejectPayout).ID), keepsNote: true}, nil
}

func addressRule(r store.Reader, t *Task) (Rule, error) {
	return payoutRule(r, t, InputOf(t, payment.SupplyAddress).Payout, (*payment.Payment).Undispatched)
}

func outcomeRule(r store.Reader, t *Task) (Rule, error) {
	rows := InputOf(t, payment.ImportOutcomes).Rows
	if len(rows) != 1 {
		return Rule{}, ErrNoTask
	}
	line, _ := payment.FindUnmatched(r, t.Ledger, payment.Bank, rows[0].External)
	if line.ID != "" && line.Waits() {
		return Rule{}, ErrNamesLine
	}
	return payoutRule(r, t, rows[0].Payout, (*payment.Payment).InDoubt)
}

func lineRule(r store.Reader, t *Task, u *payment.Unmatched) (Rule, error) {
	rule := Rule{Subject: string(u.ID), TakesTwo: true}
	if u.Tenant != t.Ledger || !payment.IsBound(r, t.Ledger) || !u.Waits() {
		return rule, payment.ErrNoUnmatched
	}
	return rule, nil
}

// LineOf returns the line that a task books or dismisses. It is zero for any other task.
func LineOf(r store.Reader, t *Task) payment.Unmatched {
	if t.Command == payment.EndUnmatched.Name {
		return payment.UnmatchedByID(r, InputOf(t, payment.EndUnmatched).ID)
	}
	stated, found := payment.LineByID(r, t.Ledger, InputOf(t, book.BookLine).Line)
	if !found {
		return payment.Unmatched{}
	}
	u, _ := payment.FindUnmatched(r, t.Ledger, payment.Bank, stated.External)
	return u
}

func bookingRule(r store.Reader, t *Task) (Rule, error) {
	if InputOf(t, book.BookLine).Force {
		return Rule{}, ErrNoTask
	}
	rule, err := lineRule(r, t, new(LineOf(r, t)))
	rule.needsKey = true
	return rule, err
}

func dismissalRule(r store.Reader, t *Task) (Rule, error) { return lineRule(r, t, new(LineOf(r, t))) }

// FileSubject is the subject of the tasks about a file of a bank.
func FileSubject(tenant, sha256 string) string { return "file " + tenant + " " + sha256 }

func uploadRule(_ store.Reader, t *Task) (Rule, error) {
	file := InputOf(t, payment.AllowFile)
	return Rule{Subject: FileSubject(file.Tenant, file.SHA256), TakesTwo: true}, nil
}

// HeldFileOf returns the file that a task accepts or dismisses.
func HeldFileOf(t *Task) link.Acceptance {
	if t.Command == link.Accept.Name {
		return InputOf(t, link.Accept)
	}
	return InputOf(t, link.Dismiss)
}

func heldFileRule(r store.Reader, t *Task) (Rule, error) {
	file := HeldFileOf(t)
	rule := Rule{Subject: FileSubject(file.Tenant, string(file.Hash)), TakesTwo: true}
	isListed := slices.ContainsFunc(link.Waiting(r, file.Tenant), func(f link.File) bool { return f.SHA256 == file.Hash })
	if !isListed || link.StatusOf(r, file.Tenant, file.Hash) == link.Accepted {
		return rule, link.ErrNotWaiting
	}
	return rule, nil
}

// correctionRule gives equal postings on one day the same subject, so that two accountants who find one mistake correct it once.
func correctionRule(r store.Reader, t *Task) (Rule, error) {
	d := InputOf(t, book.Post)
	if d.Force || len(d.Postings) == 0 || d.Day == 0 {
		return Rule{}, ErrNoTask
	}
	sum := sha256.Sum256(store.Encode(&book.Draft{Postings: d.Postings, Day: d.Day}))
	return Rule{Subject: fmt.Sprintf("correction %s %x", t.Ledger, sum), TakesTwo: true, needsKey: true}, checkOpen(r, t.Ledger, d.Day)
}

// checkOpen lets a card tell of a closing before somebody tries to approve it.
func checkOpen(r store.Reader, name string, day ledger.Day) error {
	if day <= ledger.LockOf(r, name).Through {
		return book.ErrPeriodClosed
	}
	return nil
}

// ReversalSubject is the subject of the task that reverses a transaction.
func ReversalSubject(transaction string) string { return "reversal " + transaction }

func reversalRule(r store.Reader, t *Task) (Rule, error) {
	reversal := InputOf(t, book.Reverse)
	if reversal.Force || reversal.Draft.Day == 0 {
		return Rule{}, ErrNoTask
	}
	return Rule{Subject: ReversalSubject(reversal.ID), TakesTwo: true, needsKey: true}, checkOpen(r, t.Ledger, reversal.Draft.Day)
}

// AccountSubject is the subject of the task that thaws an account.
func AccountSubject(id store.ID) string { return "account " + string(id) }

// freezeRule lets staff change nothing but the freeze. The command alone would also reopen a closed account.
func freezeRule(r store.Reader, t *Task) (Rule, error) {
	change := InputOf(t, book.ChangeAccount)
	changesMore := change.SetOverdraft || change.SetTexts || change.Ceiling != nil || change.Status&^ledger.Frozen != 0
	if !change.SetStatus || changesMore {
		return Rule{}, ErrNoTask
	}
	a, found := ledger.Named(r, t.Ledger, change.Name)
	if !found {
		return Rule{}, book.ErrNoAccount
	}
	thaws := change.Status == 0
	rule := Rule{Subject: AccountSubject(a.ID), TakesTwo: thaws, needsKey: true, keepsNote: !thaws}
	isFrozen := a.Flags&ledger.Frozen != 0
	if a.Flags&ledger.Closed != 0 || isFrozen != thaws {
		return rule, ErrAccountState.With(fsm.Text("currentStatus", book.StatusOf(&a)))
	}
	return rule, nil
}

// ListSubject is the subject of the task that imports a list.
func ListSubject(name string) string { return "list " + name }

// listRule is stricter than the command, which lets an operator's daily job remove a few entries. An officer could choose which.
func listRule(r store.Reader, t *Task) (Rule, error) {
	in := InputOf(t, screening.Switch)
	next := &in.Version
	before, _ := screening.VersionOf(r, next.List, 0)
	losses := next.Removed + next.Weakened + next.Narrowed + next.LostAliases + next.LostAddresses
	endsStops := before.Effect == screening.Stop && next.Effect != screening.Stop
	rule := Rule{Subject: ListSubject(next.List), TakesTwo: losses > 0 || endsStops || in.Older}
	if next.Number != before.Number+1 {
		return rule, screening.ErrOtherImport
	}
	return rule, nil
}

func alarmRule(r store.Reader, t *Task) (Rule, error) {
	alarm := InputOf(t, fsm.DisarmAlarm)
	rule := Rule{Subject: "alarm " + alarm.Kind + " " + alarm.Node, TakesTwo: alarm.Kind == fsm.ActsAlone && settings.DualControl.Of(r)}
	return rule, nil
}
