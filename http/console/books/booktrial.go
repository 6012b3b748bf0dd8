package books

import (
	"net/http"
	"strconv"
	"strings"
	"time"

	"coffer/fsm/ledger"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/service/books"
	"coffer/store"
)

// maxInTrial bounds the accounts that a request reads to add them up or to list them.
// An account takes 12 to 70 us, depending on the processor, so they fit into the 100 ms of a page.
const maxInTrial = 800

// trialPage is one page of a trial balance, and the choice that has led to it.
type trialPage struct {
	bookChoice
	books.TrialPage

	// These describe sums that are worked out beside the request.
	addedUp           store.Time
	pending, renewing bool
}

// serve answers: what was on the accounts, what has moved, and what is on them now?
// It needs three steps, because the books cannot be read while a view is open.
func (kept *keptTrials) serve(v *console.Visit) (api.Responder, error) {
	var p trialPage
	var source *books.Live
	var content console.Content
	err := v.Read(func() (err error) {
		p, err = chooseTrial(v)
		if err == nil && p.ready && !p.wrong() {
			source, err = openBooks(v, p.Ledger)
		}
		return err
	})
	depth := p.Depth
	if source != nil {
		err = p.ReadAtDepth(source, p.Scope, console.PageRows, maxInTrial)
	}
	if err == nil && p.Unrolled {
		err = v.Read(func() error { return kept.addUp(v, &p, source, depth) })
	}
	if err == nil && p.Unrolled && !p.pending { // Not even the work beside the request can add them up.
		err = p.ReadAtDepth(source, p.Scope, console.PageRows, maxInTrial)
	}
	if ledger.ErrNotReady.Is(err) || err == nil && !p.ready {
		return v.Answer(http.StatusOK, beingIndexed()), nil
	}
	tooLarge := ledger.ErrTooLarge.Is(err)
	if err != nil && !tooLarge {
		return nil, err
	}
	err = v.Read(func() error {
		content = trialContent(v, &p, tooLarge)
		return nil
	})
	return v.Answer(http.StatusOK, content), err
}

func chooseTrial(v *console.Visit) (p trialPage, err error) {
	p.bookChoice, err = chooseBooks(v)
	p.Depth = 2
	p.First = v.Param("first")
	if p.Ledger != "" {
		p.Depth = 1
		p.Branch = v.Param("branch")
	}
	if depth, err := strconv.ParseUint(v.Param("depth"), 10, 8); err == nil {
		p.Depth = int(depth)
	}
	return p, err
}

func depthField(chosen int) console.Field {
	depth := console.Field{Name: "depth", Label: "Group by", Value: strconv.Itoa(chosen), Choices: []console.Choice{{Value: "0", Label: "Each account"}}}
	for segments := 1; segments <= max(4, chosen); segments++ {
		depth.Choices = append(depth.Choices, console.Choice{
			Value: strconv.Itoa(segments), Label: "Level " + strconv.Itoa(segments) + " of the account tree",
		})
	}
	return depth
}

func trialContent(v *console.Visit, p *trialPage, tooLarge bool) console.Content {
	content := console.Content{Headline: "Trial balance", Blocks: bookFilter(v, &p.bookChoice, depthField(p.Depth))}
	if p.wrong() {
		return content
	}
	content.Headline += " of " + p.label + ", " + p.period()
	content.Lead = "Debit balances are positive, and credit balances are negative. Closing balance = opening balance + debits − credits."
	if through := ledger.LockOf(v.View, p.Ledger).Through; through != 0 {
		content.Lead += console.Text(" The ledger is closed through %v.", valueDate(through))
	}
	if p.addedUp != 0 {
		content.Lead += console.Text(" Calculated %v.", v.When(p.addedUp))
	}
	if p.pending || p.renewing {
		content.Live = 2 * time.Second
	}
	accounts := console.Titled("Accounts", trialBlocks(v, p, tooLarge)...)
	if p.Branch != "" {
		accounts.Title = "Accounts in " + p.Branch
		accounts.Note = console.Link(console.WithQuery(console.Path("books"), scopeQuery(p.Scope)), "All accounts")
	}
	content.Blocks = append(content.Blocks, accounts,
		console.Section{Title: "Totals", Note: "Of all accounts, including those not shown on this page", Blocks: []console.Block{trialTotals(v, &p.bookChoice)}},
		console.Titled("Downloads", reportLinks(p.Scope, p.Depth)))
	return content
}

func trialBlocks(v *console.Visit, p *trialPage, tooLarge bool) (blocks []console.Block) {
	if tooLarge {
		return []console.Block{console.Notice{
			Tone: console.LookAt, Title: "A sum is too large",
			Text: "A total exceeds the largest amount that Coffer can represent (2^63−1 minor units, such as cents). Choose a shorter period, or “Each account” under “Group by”.",
		}}
	}
	table := console.Table{
		Columns: []console.Column{
			console.Main("Name"), console.State("Type"), console.Numeric("Opening"), console.Numeric("Debits"),
			console.Numeric("Credits"), console.Amounts("Closing"),
		},
		Empty: "No account has a balance or a posting in this period.",
	}
	if p.pending {
		return []console.Block{console.Table{Empty: "The accounts are being added up."}}
	}
	if p.Unrolled {
		asked, _ := chooseTrial(v) // It has passed before.
		whole := console.Link(reportPath(p.Scope, books.TrialBalanceReport, "csv", asked.Depth), "Download the sums as CSV")
		blocks = append(blocks, console.Notice{
			Tone: "", Title: "The accounts are listed one by one",
			Text: console.Text("This page cannot group more than %v accounts into subtotals. %v", console.Number(maxInKeptTrial), whole),
		})
	}
	if p.Cut {
		table.Empty = "None of the accounts read for this page has a balance or a posting in this period."
		blocks = append(blocks, console.Notice{
			Tone: console.LookAt, Title: "This page covers only " + console.Number(maxInTrial) + " accounts",
			Text: "The next page continues with the following accounts. The download below includes all accounts.",
		})
	}
	for _, row := range p.Rows {
		amount := func(units ledger.Amount) console.HTML {
			return console.AmountWith(units, bareCode(row.Currency), row.Decimals)
		}
		table.Add(trialName(v, p, row.Name), console.Words(row.Type()), amount(row.Opening), amount(row.Debits), amount(row.Credits), amount(row.Closing))
	}
	if p.Next != "" {
		table.Next = console.WithQuery(console.Path("books"), scopeQuery(p.Scope), "depth", strconv.Itoa(p.Depth), "branch", p.Branch, "first", p.Next)
	}
	return append(blocks, console.Wide{Table: table})
}

// trialName leads to the statement of an account, or one segment deeper into a sum.
func trialName(v *console.Visit, p *trialPage, shown string) console.HTML {
	scope, name, depth := p.Scope, shown, p.Depth
	if scope.Ledger == "" {
		scope.Ledger, name, _ = strings.Cut(shown, ":")
		depth--
	}
	a, isAccount := ledger.Named(v.View, scope.Ledger, name)
	if isAccount && p.Depth > 0 && strings.Count(name, ":")+1 == depth {
		for range ledger.Accounts(v.View, scope.Ledger, name+":", nil) {
			isAccount = false
			break
		}
	}
	query := scopeQuery(scope)
	if !isAccount {
		return console.Link(console.WithQuery(console.Path("books"), query, "branch", name, "depth", strconv.Itoa(depth+1)), shown+":")
	}
	query.Del("ledger")
	return console.Link(console.WithQuery(v.StatementPath(&a), query), shown)
}

// trialTotals come from the sums by day, so they cost the same however many accounts there are.
func trialTotals(v *console.Visit, c *bookChoice) console.Block {
	all, complete := turnovers(v, c.Scope, c.ledgers)
	if !complete {
		return tooManySums
	}
	table := console.Table{
		Columns: []console.Column{console.Main("Currency"), console.Numeric("Debits"), console.Numeric("Credits")},
		Empty:   "Nothing was booked in this period.",
	}
	for _, s := range all {
		total := s.amount(&s.within(0, ledger.LastDay).volume)
		table.Add(s.Code, total, total)
	}
	return table
}
