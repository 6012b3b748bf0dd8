package console

import (
	"errors"
	"net/http"
	"strconv"
	"strings"

	"coffer/fsm/ledger"
	"coffer/http/api"
	"coffer/http/books"
)

// mostInTrial bounds the accounts that a page reads to add them up, and again to list them.
const mostInTrial = 20_000

// trialPage is one page of a trial balance.
type trialPage struct {
	bookChoice
	depth       int
	branch      string // the name to which it has drilled down
	first, next string // the names with which this page and the next begin

	rows     []books.Row
	unrolled bool // there are too many accounts for the depth, so it lists them one by one
	cut      bool // it has read mostInTrial accounts and is not full
}

// serveTrialBalance answers: what was on the accounts, what has moved, and what is on them now?
// It needs three steps, because the books cannot be read while a view is open.
func serveTrialBalance(v *Visit) (api.Responder, error) {
	var p trialPage
	var source *books.Live
	var content Content
	err := v.Read(func() (err error) {
		if p, err = v.chooseTrial(); err == nil && p.ready && !p.wrong() {
			source, err = v.openBooks(p.Ledger)
		}
		return err
	})
	if source != nil {
		err = p.read(source, mostInTrial)
	}
	if ledger.ErrNotReady.Is(err) || err == nil && !p.ready {
		return v.Answer(http.StatusOK, beingIndexed()), nil
	}
	tooLarge := ledger.ErrTooLarge.Is(err)
	if err != nil && !tooLarge {
		return nil, err
	}
	err = v.Read(func() error {
		content = v.trialContent(&p, tooLarge)
		return nil
	})
	return v.Answer(http.StatusOK, content), err
}

func (v *Visit) chooseTrial() (p trialPage, err error) {
	p.bookChoice, err = v.chooseBooks()
	p.depth, p.first = 2, v.Param("first")
	if p.Ledger != "" {
		p.depth, p.branch = 1, v.Param("branch")
	}
	if depth, err := strconv.ParseUint(v.Param("depth"), 10, 8); err == nil {
		p.depth = int(depth)
	}
	return p, err
}

// read fills the page. Where a roll-up needs more than so many accounts, it lists them instead.
func (p *trialPage) read(source *books.Live, most int) error {
	source.Bound(most)
	for row, err := range books.TrialBalance(books.Branch{Source: source, Name: p.branch}, p.Scope, p.depth, p.first) {
		switch bound := errors.Is(err, books.ErrBound); {
		case bound && p.depth > 0:
			p.rows, p.depth, p.unrolled = nil, 0, true
			return p.read(source, most)
		case bound:
			p.cut, p.next = true, ledger.NameAfter(source.Reached())
			return nil
		case err != nil:
			return err
		case len(p.rows) >= PageRows && row.Name != p.rows[len(p.rows)-1].Name: // The rows of one name stay together.
			p.next = row.Name
			return nil
		}
		p.rows = append(p.rows, row)
	}
	return nil
}

func (v *Visit) trialContent(p *trialPage, tooLarge bool) Content {
	depth := Field{Name: "depth", Label: "Group by", Value: strconv.Itoa(p.depth), Choices: []Choice{{"0", "Each account"}}}
	for segments := 1; segments <= max(4, p.depth); segments++ {
		depth.Choices = append(depth.Choices, Choice{strconv.Itoa(segments), Count(segments, "segment", "segments") + " of the name"})
	}
	content := Content{Headline: "Trial balance", Blocks: v.bookFilter(&p.bookChoice, depth)}
	if p.wrong() {
		return content
	}
	content.Headline += " of " + p.label + ", " + p.period()
	content.Lead = "Debits are positive: opening plus debits less credits is closing."
	if through := ledger.LockOf(v.View, p.Ledger).Through; through != 0 {
		content.Lead += Text(" The ledger is closed through %v.", valueDate(through))
	}
	accounts := Titled("Accounts", v.trialBlocks(p, tooLarge)...)
	if p.branch != "" {
		accounts.Title, accounts.Note = "Accounts in "+p.branch, Link(withQuery(Path("books"), scopeQuery(p.Scope)), "All accounts")
	}
	content.Blocks = append(content.Blocks, accounts,
		Section{Title: "Totals", Note: "Of all accounts, also those not shown here", Blocks: []Block{v.trialTotals(&p.bookChoice)}},
		Titled("Downloads", reportLinks(p.Scope, p.depth)))
	return content
}

func (v *Visit) trialBlocks(p *trialPage, tooLarge bool) (blocks []Block) {
	if tooLarge {
		return []Block{Notice{LookAt, "A sum is too large", "It exceeds 2^63−1 minor units. Choose a shorter period, or each account."}}
	}
	table := Table{
		Columns: []Column{Main("Name"), State("Type"), Numeric("Opening"), Numeric("Debits"), Numeric("Credits"), Amounts("Closing")},
		Empty:   "No account has a balance or a line in this period.",
	}
	if p.unrolled {
		asked, _ := v.chooseTrial() // It has passed before.
		whole := Link(reportPath(p.Scope, books.TrialBalanceReport, "csv", asked.depth), "Download the sums as CSV")
		blocks = append(blocks, Notice{"", "The accounts are listed one by one", Text("A page adds up at most %v accounts. %v", Number(mostInTrial), whole)})
	}
	if p.cut {
		table.Empty = "None of them has a balance or a line in this period."
		blocks = append(blocks, Notice{LookAt, "This page has stopped after " + Number(mostInTrial) + " accounts", "The next page goes on from there, and the download below has all of them."})
	}
	for _, row := range p.rows {
		amount := func(units ledger.Amount) HTML { return amountWith(units, bareCode(row.Currency), row.Decimals) }
		table.Add(v.trialName(p, row.Name), Words(row.Type()), amount(row.Opening), amount(row.Debits), amount(row.Credits), amount(row.Closing))
	}
	if p.next != "" {
		table.Next = withQuery(Path("books"), scopeQuery(p.Scope), "depth", strconv.Itoa(p.depth), "branch", p.branch, "first", p.next)
	}
	return append(blocks, wide{table})
}

// trialName leads to the statement of an account, or one segment deeper into a sum.
func (v *Visit) trialName(p *trialPage, shown string) HTML {
	scope, name, depth := p.Scope, shown, p.depth
	if scope.Ledger == "" {
		scope.Ledger, name, _ = strings.Cut(shown, ":")
		depth--
	}
	a, isAccount := ledger.Named(v.View, scope.Ledger, name)
	if isAccount && p.depth > 0 && strings.Count(name, ":")+1 == depth {
		for range ledger.Accounts(v.View, scope.Ledger, name+":", nil) {
			isAccount = false
			break
		}
	}
	query := scopeQuery(scope)
	if !isAccount {
		return Link(withQuery(Path("books"), query, "branch", name, "depth", strconv.Itoa(depth+1)), shown+":")
	}
	query.Del("ledger")
	return Link(withQuery(v.statementPath(&a), query), shown)
}

// trialTotals come from the sums by day, so they cost the same however many accounts there are.
func (v *Visit) trialTotals(c *bookChoice) Block {
	all, complete := v.turnovers(c.Scope, c.ledgers)
	if !complete {
		return tooManySums
	}
	table := Table{Columns: []Column{Main("Currency"), Numeric("Debits"), Numeric("Credits")}, Empty: "Nothing was booked in this period."}
	for _, s := range all {
		total := s.amount(&s.within(0, ledger.LastDay).volume)
		table.Add(s.Code, total, total)
	}
	return table
}

// wide is a table with many amounts. Where they do not fit, it scrolls and the page does not.
type wide struct{ Table Table }

func (wide) name() string { return "wide" }
