package books

import (
	"iter"
	"net/url"
	"slices"
	"time"

	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/console"
	"coffer/http/service/books"
	"coffer/store"
)

func periodsPath(name string) string {
	return console.WithQuery(console.Path("books", "periods"), url.Values{"ledger": {name}})
}

// showPeriods answers: how far are the books closed, and under which root?
func showPeriods(v *console.Visit, checks *closingChecks) (console.Content, error) {
	c, err := chooseBooks(v)
	if err != nil || !c.ready {
		return beingIndexed(), err
	}
	content := console.Content{
		Headline: "Closed periods", Lead: "No transaction can have a value date in a closed period. You can download a cryptographic proof of each account’s closing balance.",
		Blocks: []console.Block{bookLinks(v, books.Scope{Ledger: c.Ledger, From: c.From, To: c.To}), v.Filter(withEmptyLedgers(v, c.fields[0]))},
	}
	if c.Ledger == "" {
		content.Blocks = append(content.Blocks, lockTable(v))
		return content, nil
	}
	through := ledger.LockOf(v.View, c.Ledger).Through
	content.Headline = "No period of " + c.label + " is closed"
	if through != 0 {
		content.Headline = "The books of " + c.label + " are closed through " + through.String()
	}
	if v.Holds(identity.Accountant) {
		form, day := closingForm(v, &c, through)
		if day != 0 {
			section, pending := checks.section(v, c.Ledger, day)
			content.Blocks = append(content.Blocks, section)
			content.Blocks = append(content.Blocks, pendingSection(v, pendingThrough(v, c.Ledger, day))...)
			if pending {
				content.Live = 2 * time.Second
			}
		}
		content.Blocks = append(content.Blocks, console.Titled("Close a period", form))
	}
	table, hashing := periodTable(v, c.Ledger)
	content.Blocks = append(content.Blocks, console.Titled("Closings", table))
	if hashing {
		content.Live = 5 * time.Second
	}
	return content, nil
}

// withEmptyLedgers adds the platforms' own ledgers that have no entry yet. The reports have nothing to
// show of these, but they can be closed, and lockTable lists them.
func withEmptyLedgers(v *console.Visit, f console.Field) console.Field {
	f.Choices = slices.Clone(f.Choices)
	for _, name := range []string{identity.Qash, identity.VaultsPay} {
		choice := console.Choice{Value: name, Label: ledgerLabel(v, name)}
		if v.SeesBooks(name) && !slices.Contains(f.Choices, choice) {
			f.Choices = append(f.Choices, choice)
		}
	}
	return f
}

// lockTable says how far each ledger is closed.
func lockTable(v *console.Visit) console.Table {
	table := console.Table{Columns: []console.Column{console.Main("Ledger"), console.Free("Closed through"), console.Numeric("Closings")}}
	var tenants []identity.Tenant
	tenants, table.Next = console.Paged(v, seenLedgers(v))
	for _, t := range tenants {
		lock, through := ledger.LockOf(v.View, string(t.ID)), console.Quiet("Never closed")
		if lock.Through != 0 {
			through = valueDate(lock.Through)
		}
		table.Add(console.Link(periodsPath(string(t.ID)), ledgerLabel(v, string(t.ID))), through, console.Number(lock.Closings))
	}
	return table
}

func periodTable(v *console.Visit, name string) (table console.Table, hashing bool) {
	table = console.Table{
		Columns: []console.Column{
			console.Main("Through"), console.State("Closed"), console.Numeric("Accounts"), console.Free("Merkle root"),
			console.Numeric("Hash chain entry"),
		},
		Empty: "No period has been closed yet.",
	}
	var periods []book.Period
	periods, table.Next = console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, book.Period] {
		return book.Periods(v.View, name, after)
	})
	for _, p := range periods {
		root, entry := console.Quiet("The hash of the closing balances is being calculated"), console.HTML("")
		hashing = hashing || p.Height == 0
		if p.Height != 0 {
			root = console.Mono(p.Root)
			entry = console.Link(console.Path("ledger", p.Height), "Entry "+console.Number(p.Height))
		}
		table.Add(valueDate(p.Through), v.Time(p.ClosedAt), console.Number(p.Accounts), root, entry)
	}
	return table, hashing
}

// closingForm asks for the last day, and then for a confirmation that names ledger and day.
// It returns the day that it proposes or confirms, or zero.
func closingForm(v *console.Visit, c *bookChoice, closed ledger.Day) (form console.Block, day ledger.Day) {
	field, through := v.DateField("through", "Last day of the period")
	switch first, _ := monthOf(c.today); {
	case field.Value == "" && first-1 > closed:
		day = first - 1
		field.Value = day.String()
	case through == 0:
	case through >= c.today:
		field.Wrong = books.StaffMessage(book.ErrFuture.Code)
	case through <= closed:
		field.Wrong = books.StaffMessage(book.ErrPeriodClosed.Code)
	case len(pendingThrough(v, c.Ledger, through)) > 0:
		day = through
		field.Wrong = books.StaffMessage(approval.ErrPending.Code)
	default:
		return v.Confirm(closingAsk(v, c, through), periodsPath(c.Ledger)), through
	}
	field.Optional = false
	return console.Form{
		Path: console.Path("books", "periods"), Get: true, Button: "Close…",
		Fields: []console.Field{{Name: "ledger", Type: "hidden", Value: c.Ledger}, field},
	}, day
}

func closingAsk(v *console.Visit, c *bookChoice, through ledger.Day) console.Ask {
	question := console.Text(
		"<b>This cannot be undone.</b> Afterwards, no transaction in ledger %v can be booked with a value date on or before %v. The closing goes into the audit log under your name.",
		c.label, through,
	)
	if l, _ := book.Find(v.View, c.Ledger); l.BuiltIn() {
		question += console.Text(" After this closing, the accounting time zone of all payment APIs stays %v, and can never be changed.", l.Zone)
	}
	return console.Ask{
		Question: question, Button: "Close " + c.Ledger + " through " + through.String(), Grave: true,
		Request: console.Post(console.Prefix+closingsPath, map[string]any{"ledger": c.Ledger, "through": through.String()}),
		Done:    console.Text("<b>Closed through %v.</b>", through), Refused: "The period was not closed", Then: periodsPath(c.Ledger),
	}
}
