package books

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"coffer/fsm/ledger"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/service/books"
	"coffer/store"
)

// maxFigures is how many accounts a page of a financial statement lists. Its totals cover all.
const maxFigures = 300

// keptFinancials are the financial statements that need more accounts than a request may read.
type keptFinancials struct {
	slow console.Slow[financialQuestion, financialLines]
}

// financialQuestion is all that a statement depends on, besides the state.
type financialQuestion struct {
	request books.Request
	ledgers string // that the reader sees, with a space between their names
}

// financialLines are a statement as far as a page shows it.
type financialLines struct {
	period   string
	lines    []books.FinancialLine
	unlisted int
	addedUp  store.Time // zero if the request has read them itself
}

func readFinancial(source *books.Live, r books.Request, maxAccounts int) (financialLines, error) {
	source.Bound(maxAccounts)
	f, err := r.Financial(source)
	if err != nil {
		return financialLines{}, err
	}
	read := financialLines{period: f.Period()}
	for l, err := range f.Lines() {
		switch {
		case err != nil:
			return read, err
		case l.IsHeading || l.IsTotal || len(read.lines) < maxFigures:
			read.lines = append(read.lines, l)
		default:
			read.unlisted++
		}
	}
	return read, nil
}

// financialPage is a financial statement, and the choice that has led to it.
type financialPage struct {
	trialPage
	financialLines
	request books.Request
	failure error // a sum that is too large, or too many accounts
}

// serve answers: what has the business earned, or what does it own and owe?
func (kept *keptFinancials) serve(report string) func(*console.Visit) (api.Responder, error) {
	return func(v *console.Visit) (api.Responder, error) {
		var p financialPage
		var source *books.Live
		err := v.Read(func() (err error) {
			p.trialPage, err = chooseTrial(v)
			p.request = books.Request{Scope: p.Scope, Report: report, Depth: p.Depth}
			if err == nil && p.ready && !p.wrong() {
				source, err = openBooks(v, p.Ledger)
			}
			return err
		})
		if source != nil {
			p.financialLines, err = readFinancial(source, p.request, maxInTrial)
		}
		if errors.Is(err, books.ErrBound) {
			err = v.Read(func() error { return kept.addUp(v, &p, source) })
		}
		switch {
		case ledger.ErrNotReady.Is(err), err == nil && !p.ready:
			return v.Answer(http.StatusOK, beingIndexed()), nil
		case ledger.ErrTooLarge.Is(err), errors.Is(err, books.ErrBound):
			p.failure = err
		case err != nil:
			return nil, err
		}
		var content console.Content
		err = v.Read(func() error {
			content = p.content(v)
			return nil
		})
		return v.Answer(http.StatusOK, content), err
	}
}

// addUp takes the latest statement that was worked out beside a request, if there is one yet. It needs an open view.
func (kept *keptFinancials) addUp(v *console.Visit, p *financialPage, source *books.Live) error {
	seen := ledgersOf(source)
	question := financialQuestion{p.request, strings.Join(seen, " ")}
	services, now := v.Console().Services, v.Now()
	known := kept.slow.Answer(v, question, func(ctx context.Context) (financialLines, error) {
		all, err := reopen(ctx, services, question.request.Ledger, seen)
		if err != nil {
			return financialLines{}, err
		}
		read, err := readFinancial(all, question.request, maxInKeptTrial)
		read.addedUp = now
		return read, err
	})
	p.pending = known.Pending
	p.renewing = known.Renewing
	p.financialLines = known.Value
	return known.Err
}

func (p *financialPage) content(v *console.Visit) console.Content {
	title := books.Financial{Report: p.request.Report}.Title()
	content := console.Content{Headline: title, Blocks: bookFilter(v, &p.bookChoice, depthField(p.Depth))}
	if p.wrong() {
		return content
	}
	content.Headline += " of " + p.label
	content.Lead = "Amounts are positive on the account's normal side: debit for assets and expenses, credit for the other types."
	if p.period != "" {
		content.Lead = console.Text("Period: %v. %v", p.period, content.Lead)
	}
	if p.financialLines.addedUp != 0 {
		content.Lead += console.Text(" Calculated %v.", v.When(p.financialLines.addedUp))
	}
	if p.pending || p.renewing {
		content.Live = 2 * time.Second
	}
	downloads := console.Paragraph(console.Dotted([]console.HTML{
		console.Link(reportPath(p.Scope, p.request.Report, "csv", p.Depth), title+" as CSV"),
		console.Link(reportPath(p.Scope, p.request.Report, "pdf", p.Depth), title+" as PDF"),
	}))
	content.Blocks = slices.Concat(content.Blocks, p.sections(v), []console.Block{console.Titled("Downloads", downloads)})
	return content
}

func (p *financialPage) sections(v *console.Visit) (blocks []console.Block) {
	switch {
	case errors.Is(p.failure, books.ErrBound):
		return []console.Block{console.Notice{
			Tone: console.LookAt, Title: "There are too many accounts for a page", Text: "Download the report below, which includes all accounts.",
		}}
	case p.failure != nil:
		return []console.Block{console.Notice{Tone: console.LookAt, Title: "A sum is too large", Text: "A total in this report exceeds the largest amount that Coffer can represent (2^63−1 minor units, such as cents), so the report cannot be shown."}}
	case p.pending:
		return []console.Block{console.Table{Empty: "The accounts are being added up."}}
	case p.unlisted > 0:
		blocks = append(blocks, console.Notice{
			Tone: console.LookAt, Title: console.Count(p.unlisted, "account is", "accounts are") + " not listed",
			Text: "The totals include the unlisted accounts. To see everything, choose a higher level of the account tree under “Group by”, or download the report.",
		})
	}
	var titles []string
	var tables []console.Table
	for _, l := range p.lines {
		if l.IsHeading {
			titles = append(titles, l.Name)
			tables = append(tables, console.Table{Columns: []console.Column{console.Main("Name"), console.Amounts("Amount")}, Empty: "Nothing was booked."})
			continue
		}
		name := console.Text("<b>%v</b>", l.Name)
		if !l.IsTotal {
			name = trialName(v, &p.trialPage, l.Name)
		}
		tables[len(tables)-1].Add(name, console.AmountWith(l.Amount, bareCode(l.Currency), l.Decimals))
	}
	for i, table := range tables {
		blocks = append(blocks, console.Titled(titles[i], table))
	}
	return blocks
}
