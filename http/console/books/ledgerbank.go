package books

import (
	"context"
	"slices"
	"time"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/service/books/safeguarding"
)

// inBoundLedger is inLedger for a page that only a ledger with a bank account has.
func inBoundLedger(show func(ledgerVisit) (console.Content, error)) func(*console.Visit) (console.Content, error) {
	return inLedger(func(v ledgerVisit) (console.Content, error) {
		if !payment.IsBound(v.View, v.books.Name) {
			return console.Content{}, console.ErrNotFound
		}
		return show(v)
	})
}

// keptReconciliations are those of bound ledgers. Each reads all accounts of its ledger.
type keptReconciliations struct {
	slow console.Slow[closingQuestion, []safeguarding.LatestItem]
}

// showBank answers: on which terms does this ledger use its bank account, and do the books agree with the bank?
func (kept *keptReconciliations) showBank(v ledgerVisit) (console.Content, error) {
	if !ledger.Ready(v.View) {
		return beingIndexed(), nil
	}
	terms, aside := v.bankTerms()
	known := kept.compare(v)
	page := console.Content{
		Headline: v.bankTitle() + " of " + v.books.Name, Lead: v.link(),
		Blocks: slices.Concat(bankNotices(known.Value), v.reconciliation(known), terms),
		Aside:  aside,
	}
	if known.Pending || known.Renewing {
		page.Live = 2 * time.Second
	}
	return page, nil
}

func (kept *keptReconciliations) compare(v ledgerVisit) console.SlowAnswer[[]safeguarding.LatestItem] {
	reader := v.Console().Reader
	now := v.Call.Time()
	q := closingQuestion{api: v.books.Name, through: ledger.CalendarOf(v.View).DayAt(v.Now())}
	for _, tenant := range payment.TenantsOf(v.View, q.api) {
		q.imports += payment.IntakeOf(v.View, tenant).Steps
	}
	q.waiting, _ = safeguarding.WaitingThrough(v.View, q.api, ledger.LastDay, console.MaxExamined)
	return kept.slow.Answer(v.Visit, q, func(ctx context.Context) ([]safeguarding.LatestItem, error) {
		comparison, err := openComparison(ctx, reader)
		if err != nil {
			return nil, err
		}
		comparison.Only(q.api)
		return comparison.LatestItems(max(q.through, comparison.UsualDay(now)))
	})
}

// reconciliation has the figures of each currency on its last stated day.
func (v ledgerVisit) reconciliation(known console.SlowAnswer[[]safeguarding.LatestItem]) (blocks []console.Block) {
	switch {
	case known.Pending:
		return []console.Block{console.Paragraph("The books are being compared with the bank.")}
	case known.Err != nil:
		return []console.Block{console.Paragraph(console.Look("The books could not be compared with the bank."))}
	}
	for _, s := range known.Value {
		section := console.Titled("Reconciliation in "+s.Currency, latestItemFacts(&s))
		section.Note = console.Link(safeguardingPath(s.Day), "At the end of "+s.Day.String())
		if known.Dated != 0 {
			section.Note += console.Text(" · Compared %v", v.When(known.Dated))
		}
		blocks = append(blocks, section)
		blocks = append(blocks, bankAccountsBlocks(&s.Item)...)
		blocks = append(blocks, workingsBlocks(&s.Item, s.Day.String())...)
		if len(s.Between) > 0 {
			blocks = append(blocks, entriesBetween(&s.Item))
		}
	}
	return blocks
}

func latestItemFacts(s *safeguarding.LatestItem) console.Facts {
	fact := func(label string, amount *ledger.Amount) console.Fact {
		if amount == nil {
			return console.Fact{}
		}
		return console.F(label, console.Amount(*amount, s.Currency))
	}
	return console.Facts{
		console.F("Result", bankResult(s)), fact("At the bank", s.Bank), fact("In the books", s.Books), fact("Of which owed to customers", &s.Owed), fact("Of which own money", &s.Own),
		fact("Unmatched", &s.Unmatched), fact("In transit", &s.InTransit), fact("Difference", s.Difference),
	}
}

// statusField chooses one of some statuses, or all.
func statusField[S ~string](v ledgerVisit, statuses ...S) console.Field {
	choices := []console.Choice{{Value: "", Label: "All"}}
	for _, status := range statuses {
		label := console.Words(status)
		if string(status) == string(payment.LineWaiting) {
			label = "Unmatched"
		}
		choices = append(choices, console.Choice{Value: string(status), Label: label})
	}
	return v.Choose("status", "Status", choices...)
}

// personal decrypts what may name a payer or a payee. An accountant gets nothing of it.
func (v ledgerVisit) personal(sealed string) string {
	if v.OnlyBooks(v.books.Name) {
		return ""
	}
	return v.People.Text(sealed)
}
