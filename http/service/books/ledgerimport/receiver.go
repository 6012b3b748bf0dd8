package ledgerimport

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"strings"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/books"
	"coffer/store"
)

// Receiver takes the steps of imports on a node.
type Receiver struct {
	Proposer fsm.Proposer
	Personal *personal.Keys
}

// sorting divides a step into what the ledger has, what contradicts it, and what is new.
type sorting struct {
	view   *store.View
	people *personal.Reader
	ledger book.Ledger

	accounts  []*Account
	fresh     []*Transaction
	holds     []*Hold
	statuses  []book.CopiedStatus
	past      []book.Past
	originals []book.Original // of the reversals in fresh
	items     []int           // the places of accounts, fresh, holds, statuses and past in the step
	faults    []Fault
	shared    []int // see Outcome.Shared
}

// Take submits what is new in a step, with its descriptions encrypted. If another run books the same
// meanwhile, the references keep it from being booked twice.
func (d Receiver) Take(c *api.Call, name string, s *Step) (Outcome, error) {
	if s.CloseThrough != 0 {
		return d.closePeriod(c, name, s.CloseThrough)
	}
	var found sorting
	err := c.Read(func(v *store.View) error {
		l, err := book.Writable(v, name)
		if found = (sorting{view: v, people: d.Personal.In(v), ledger: l}); err == nil {
			found.sort(s)
		}
		return err
	})
	isStoppedByFaults := len(found.faults) > 0 && !c.DryRun()
	if err != nil || len(found.items) == 0 || isStoppedByFaults {
		return Outcome{Faults: found.faults, Shared: found.shared}, err
	}
	step := book.Step{Ledger: name, File: s.File, Originals: found.originals, Statuses: found.statuses, Past: found.past}
	offset, err := books.OffsetAt(found.ledger.Zone, c.Time())
	for _, a := range found.accounts {
		opening, errOpening := d.opening(c, name, a)
		step.Accounts = append(step.Accounts, opening)
		err = cmp.Or(err, errOpening)
	}
	for _, t := range found.fresh {
		draft, errDraft := d.draft(c, name, t, offset)
		step.Drafts, err = append(step.Drafts, draft), cmp.Or(err, errDraft)
	}
	for _, h := range found.holds {
		hold, errHold := d.hold(c, name, h)
		step.Holds = append(step.Holds, hold)
		err = cmp.Or(err, errHold)
	}
	if err != nil {
		return Outcome{}, err
	}
	done, err := book.ImportStep.Submit(c, d.Proposer, step)
	for _, f := range done.Faults {
		found.faults = append(found.faults, Fault{Item: found.items[f.Item], Reason: reasonOf(f.Refusal), Rule: f.Refusal.Code})
	}
	return Outcome{
		Opened: int(done.Opened), Booked: int(done.Booked), Placed: int(done.Placed), Restricted: int(done.Restricted), Inherited: int(done.Inherited),
		Faults: found.faults, Shared: found.shared,
	}, err
}

func (d Receiver) draft(c *api.Call, name string, t *Transaction, offset book.Offset) (book.Draft, error) {
	texts := books.Texts{Description: t.Description, Metadata: t.Metadata}.Encode()
	stored, errSeal := texts.Stored(c, d.Personal, name, books.OfTransactions)
	reference, errHash := books.Reference(c, d.Personal, t.Reference, t.Postings, texts)
	draft := book.Draft{Day: t.Day, Reference: reference, Texts: stored, Offset: offset}
	for _, p := range t.Postings {
		draft.Postings = append(draft.Postings, book.Posting{Debit: p.Debit, Credit: p.Credit, Amount: p.Amount})
	}
	return draft, errors.Join(errSeal, errHash)
}

func (f *sorting) sort(s *Step) {
	isNew := func(item int, known bool, fault Fault) bool {
		if fault.Reason != "" {
			fault.Item = item
			f.faults = append(f.faults, fault)
		} else if !known {
			f.items = append(f.items, item)
		}
		return fault.Reason == "" && !known
	}
	for i := range s.Accounts {
		if known, fault := f.hasAccount(&s.Accounts[i]); isNew(i, known, fault) {
			f.accounts = append(f.accounts, &s.Accounts[i])
		}
		if f.mayShare(&s.Accounts[i]) {
			f.shared = append(f.shared, i)
		}
	}
	for i := range s.Transactions {
		t := &s.Transactions[i]
		id, fault := f.lookUp(t)
		if !isNew(len(s.Accounts)+i, id != "", fault) {
			continue
		}
		if t.Reverses != nil {
			original, _ := f.lookUp(t.original()) // A contradiction is reported with the original itself.
			f.originals = append(f.originals, book.Original{
				Draft: uint64(len(f.fresh)), ID: original, Reference: t.Reverses.Reference, IsRefund: len(t.Reverses.Postings) > 0,
			})
		}
		f.fresh = append(f.fresh, t)
	}
	first := len(s.Accounts) + len(s.Transactions)
	for i := range s.Holds {
		if known, fault := f.hasHold(&s.Holds[i]); isNew(first+i, known, fault) {
			f.holds = append(f.holds, &s.Holds[i])
		}
	}
	for i, status := range s.Statuses {
		wanted := book.CopiedStatus{Name: status.Account, Flags: ledger.Flags(status.Flags)}
		if has, _ := ledger.Named(f.view, f.ledger.Name, status.Account); isNew(first+len(s.Holds)+i, wanted.IsSetOn(&has), Fault{}) {
			f.statuses = append(f.statuses, wanted)
		}
	}
	first += len(s.Holds) + len(s.Statuses)
	for i, past := range s.Past {
		wanted := book.Past{Kind: past.Kind, Reference: past.Reference, Through: past.Through}
		if isNew(first+i, wanted.IsKnownIn(f.view, f.ledger.Name), Fault{}) {
			f.past = append(f.past, wanted)
		}
	}
}

func (d Receiver) opening(c *api.Call, name string, a *Account) (o book.Opening, err error) {
	o = book.Opening{Name: a.Name, Kind: a.kind(), Currency: a.Currency, Frozen: a.Frozen, Overdraft: *cmp.Or(a.Overdraft, new(book.UsualOverdraft(a.kind())))}
	if a.Ceiling != nil && *a.Ceiling != book.Unlimited {
		o.Ceiling = a.Ceiling
	}
	texts := books.Texts{Description: a.Description, Metadata: a.Metadata}
	if a.Original != "" {
		texts.Metadata = map[string]string{"name": a.Original}
	}
	o.Texts, err = texts.Stored(c, d.Personal, name, books.OfAccounts)
	return o, err
}

// isNamesake reports whether the ledger has an account under the same new name for another old one.
func (f *sorting) isNamesake(a *Account, has ledger.Account) bool {
	switch {
	case a.Original != "":
		old := f.oldNameOf(has)
		return old != "" && old != a.Original
	case a.KeepsName:
		old := f.oldNameOf(has)
		return old != a.Name && validName(old) == a.Name
	}
	return false
}

// mayShare reports whether a renamed account meets one of the ledger that may have had its name in another journal.
func (f *sorting) mayShare(a *Account) bool {
	if a.Original == "" {
		return false
	}
	has, known := ledger.Named(f.view, f.ledger.Name, a.Name)
	isUsed := known && (has.Debits != 0 || has.Credits != 0)
	return isUsed && f.oldNameOf(has) == ""
}

func (f *sorting) oldNameOf(has ledger.Account) string { return f.metadataOf(has)["name"] }

func (f *sorting) metadataOf(has ledger.Account) map[string]string {
	return personal.Value[books.Texts](f.people, book.Describe(f.view, has).Texts).Metadata
}

// faultOf returns a fault that has yet to get its item.
func faultOf(format string, values ...any) Fault {
	return Fault{Reason: fmt.Sprintf(format, values...), Rule: format}
}

func (f *sorting) hasAccount(a *Account) (known bool, fault Fault) {
	has, known := ledger.Named(f.view, f.ledger.Name, a.Name)
	for _, name := range spellings(a.Name) {
		if _, similar := ledger.Named(f.view, f.ledger.Name, name); similar && !known && !a.Twin {
			return false, faultOf("the ledger has no account %s but has %s, which a spreadsheet may have changed: open the file with that column as text", a.Name, name)
		}
	}
	switch {
	case !known && a.Type == "" && a.Guessed:
		first, _, _ := strings.Cut(cmp.Or(a.Original, a.Name), ":")
		fault = faultOf("the accounts below %q have no type: give it, such as --type '%[1]s=asset', or import the accounts first", first)
	case !known && a.Type == "":
		fault = faultOf("the ledger has no account %s: give its type in the column type, or import the accounts first", a.Name)
	case !known:
	case f.isNamesake(a, has):
		fault = faultOf("%s has another metadata.name in the ledger, so it is a different account from the one in the file: rename one of the two", a.Name)
	case a.Type != "" && !a.Guessed && a.kind() != has.Kind:
		fault = faultOf("%s has the type %s in the ledger, not %s: correct the file, or use another account name", a.Name, book.KindNames[has.Kind], a.Type)
	case a.Currency != has.Currency:
		fault = faultOf("%s has the currency %s in the ledger, not %s: correct the file, or use another account name", a.Name, has.Currency, a.Currency)
	case a.Overdraft != nil && *a.Overdraft != book.OverdraftOf(&has):
		fault = faultOf("%s has another overdraft in the ledger, and an import changes no account: correct the file, or change the account first", a.Name)
	case a.Ceiling != nil && *a.Ceiling != book.CeilingOf(&has):
		fault = faultOf("%s has another ceiling in the ledger, and an import changes no account: correct the file, or change the account first", a.Name)
	case len(a.Metadata) > 0 && !maps.Equal(a.Metadata, f.metadataOf(has)):
		fault = faultOf("%s has other metadata in the ledger, and an import changes no account: correct the file, or change the account first", a.Name)
	case a.Frozen && has.Flags&(ledger.Freezes|ledger.Closed) == 0:
		fault = faultOf("%s is open in the ledger but not in the file, and an import changes no account: freeze it first", a.Name)
	}
	return known, fault
}

var reasons = map[string]string{
	book.ErrPeriodClosed.Code:    "the books are closed through {closedThrough}",
	book.ErrFuture.Code:          "the date is in the future: today is {today} in the ledger's time zone",
	book.ErrReference.Code:       "the transaction {transactionId} already has this reference, with different details",
	book.ErrReversed.Code:        "the transaction that this one reverses is reversed already, by {reversedBy}",
	book.ErrExceedsOriginal.Code: "this refund is more than what is left of its original in the ledger, which is {remaining} minor units on {account}",
	book.ErrUnknownCurrency.Code: "the ledger does not know the currency",
	ledger.ErrClosed.Code:        "the account {account} is closed",
	ledger.ErrNotEmpty.Code:      "the account {account} cannot be closed, because it has a balance or a hold in the ledger",
	approval.ErrPending.Code:     "the closing has to wait until the pending requests {approvalIds} are approved or rejected",
	ledger.ErrTooLarge.Code:      "a sum would exceed 2^63-1 minor units",
}

func reasonOf(r *fsm.Rejection) string {
	text, worded := reasons[r.Code]
	if !worded {
		return r.Error()
	}
	for _, d := range r.Details {
		text = strings.ReplaceAll(text, "{"+d.Name+"}", d.Text)
	}
	return text + " (" + r.Code + ")"
}
