package console

import (
	"crypto/rand"
	"iter"
	"net/url"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/books"
	"coffer/ledgerchain"
	"coffer/store"
)

func periodsPath(name string) string {
	return withQuery(Path("books", "periods"), url.Values{"ledger": {name}})
}

// showPeriods answers: how far are the books closed, and under which root?
func showPeriods(v *Visit) (Content, error) {
	c, err := v.chooseBooks()
	if err != nil || !c.ready {
		return beingIndexed(), err
	}
	content := Content{
		Headline: "Closed periods", Lead: "Nothing is dated into a closed period, and each of its closing balances has a proof.",
		Blocks: []Block{v.bookLinks(books.Scope{Ledger: c.Ledger, From: c.From, To: c.To}), v.Filter(c.fields[0])},
	}
	if c.Ledger == "" {
		content.Blocks = append(content.Blocks, v.lockTable())
		return content, nil
	}
	through := ledger.LockOf(v.View, c.Ledger).Through
	if content.Headline = "No period of " + c.label + " is closed"; through != 0 {
		content.Headline = "The books of " + c.label + " are closed through " + through.String()
	}
	if v.Holds(identity.Accountant) {
		content.Blocks = append(content.Blocks, Titled("Close a period", v.closingForm(&c, through)))
	}
	table, hashing := v.periodTable(c.Ledger)
	if content.Blocks = append(content.Blocks, Titled("Closings", table)); hashing {
		content.Live = 5 * time.Second
	}
	return content, nil
}

// lockTable says how far each ledger is closed.
func (v *Visit) lockTable() Table {
	table := Table{Columns: []Column{Main("Ledger"), Free("Closed through"), Numeric("Closings")}}
	var tenants []identity.Tenant
	tenants, table.Next = Paged(v, v.seenLedgers)
	for _, t := range tenants {
		lock, through := ledger.LockOf(v.View, string(t.ID)), Quiet("Never closed")
		if lock.Through != 0 {
			through = valueDate(lock.Through)
		}
		table.Add(Link(periodsPath(string(t.ID)), v.ledgerLabel(string(t.ID))), through, Number(lock.Closings))
	}
	return table
}

func (v *Visit) periodTable(name string) (table Table, hashing bool) {
	table = Table{Columns: []Column{Main("Through"), State("Closed"), Numeric("Accounts"), Free("Root"), Numeric("On the chain")}, Empty: "There is none yet."}
	var periods []book.Period
	periods, table.Next = Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, book.Period] {
		return book.Periods(v.View, name, after)
	})
	for _, p := range periods {
		root, entry := Quiet("The balances are being hashed"), HTML("")
		if hashing = hashing || p.Height == 0; p.Height != 0 {
			root, entry = Mono(p.Root), Link(Path("ledger", p.Height), "Entry "+Number(p.Height))
		}
		table.Add(valueDate(p.Through), v.Time(p.ClosedAt), Number(p.Accounts), root, entry)
	}
	return table, hashing
}

// closingForm asks for the last day, and then for a confirmation that names ledger and day.
func (v *Visit) closingForm(c *bookChoice, closed ledger.Day) Block {
	field, through := v.dateField("through", "Last day of the period")
	switch first, _ := monthOf(c.today); {
	case field.Value == "" && first-1 > closed:
		field.Value = (first - 1).String()
	case through == 0:
	case through >= c.today:
		field.Wrong = "This day is not over in the ledger’s time zone."
	case through <= closed:
		field.Wrong = "This day is closed already."
	default:
		q := v.question(act{Ask: v.closingAsk(c, through), Key: rand.Text(), Back: periodsPath(c.Ledger)})
		q.Shown = true
		return q
	}
	field.Optional = false
	return Form{Path: Path("books", "periods"), Get: true, Button: "Close…", Fields: []Field{{Name: "ledger", Type: "hidden", Value: c.Ledger}, field}}
}

func (v *Visit) closingAsk(c *bookChoice, through ledger.Day) Ask {
	question := Text("<b>This cannot be undone.</b> Nothing in %v can be dated on or before %v afterwards. The closing goes into the audit log under your name.", c.label, through)
	if l, _ := book.Find(v.View, c.Ledger); l.BuiltIn() {
		question += Text(" The time zone of all built-in ledgers stays %v from then on.", l.Zone)
	}
	return Ask{
		Question: question, Button: "Close " + c.Ledger + " through " + through.String(), Grave: true,
		Request: Post(Prefix+closingsPath, map[string]any{"ledger": c.Ledger, "through": through.String()}),
		Done:    Text("<b>Closed through %v.</b>", through), Refused: "The period was not closed", Then: periodsPath(c.Ledger),
	}
}

// closingsPath is the route that closes a period. Only the console's own form reaches it: see relayed.
const closingsPath = "/closings"

func (c *Console) closingArea() api.Area {
	spec := api.Spec{
		Auth: api.Bearer, Roles: accountants, Hidden: true, NoDryRun: true, Follows: true, Version: book.ClosePeriod.Since, Rejections: book.ClosePeriod.Rejects,
	}
	return api.Area{
		Name: "console-closings", Prefix: Prefix + closingsPath, Envelope: api.ProblemDetails{}, Origins: func(string) string { return "" },
		Routes: []api.Route{api.Post("", c.closePeriod, spec)},
		Codes: api.Codes{
			book.ErrFuture.Code:       {Message: "This day is not over in the ledger’s time zone."},
			book.ErrPeriodClosed.Code: {Message: "This day is closed already."},
			fsm.ErrNotPermitted.Code:  {Message: "Only an accountant closes a period."},
			book.ErrNoLedger.Code:     {Message: "There is no such ledger."},
			ledger.ErrNotReady.Code:   {Message: "History is being indexed. Try again later."},
		},
	}
}

type closingRequest struct {
	Ledger  string `json:"ledger" validate:"required,max=200"`
	Through string `json:"through" validate:"required,max=10"`
}

func (c *Console) closePeriod(call *api.Call, in closingRequest) (books.PeriodView, error) {
	through, ok := ledger.ParseDay(in.Through)
	if !ok {
		return books.PeriodView{}, api.Invalid("through", "must be a date such as 2026-11-30")
	}
	var l book.Ledger
	err := call.Read(func(v *store.View) error {
		if l, ok = book.Find(v, in.Ledger); !ok {
			return book.ErrNoLedger.With(fsm.Text("name", in.Ledger))
		}
		return nil
	})
	if err != nil {
		return books.PeriodView{}, err
	}
	return books.Close(call, c.Services, l, through)
}

// isClosing tells the entry that has the root of a closed period.
func isClosing(f *ledger.Fact) bool {
	return f.Module == ledger.AuditModule && f.Kind == ledgerchain.KindClosing
}

// closingEntry is the page of such an entry, without its proof.
func closingEntry(f *ledger.Fact) Content {
	name, through := f.PrivateText("ledger"), f.PrivateText("through")
	return Content{
		Headline: "Closing of " + name + " through " + through,
		Aside:    Facts{F("Ledger", Link(Path("ledgers", name), name)), F("Root of its balances", Mono(f.PrivateText("root"))), F("Ledger entry", Mono(f.ID))},
	}
}
