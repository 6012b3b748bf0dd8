package books

import (
	"context"
	"fmt"
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/console"
	"coffer/http/service/books/safeguarding"
	"coffer/store"
)

// maxGaps bounds the missing statements that are named.
const maxGaps = 5

// closingChecks keeps the comparisons with the bank that were asked for before closings.
type closingChecks struct {
	banks console.Slow[closingQuestion, []safeguarding.LatestItem]
}

// closingQuestion changes with each import and each line that is cleared, so no answer from before these is shown.
type closingQuestion struct {
	api     string
	through ledger.Day
	imports uint64
	waiting int
}

// section says what an accountant checks before closing a ledger through a day. None of it stops the closing.
// Pending reports whether the comparison with the bank is still being worked out.
func (c *closingChecks) section(v *console.Visit, name string, through ledger.Day) (section console.Section, pending bool) {
	section = console.Titled("Before you close through " + through.String())
	l, _ := book.Find(v.View, name)
	if !l.BuiltIn() && !payment.IsBound(v.View, l.Name) {
		section.Blocks = []console.Block{console.Paragraph("This ledger has no bank account in Coffer. Compare it with your bank’s statement yourself.")}
		return section, false
	}
	api := safeguarding.BankTenant(l)
	if api != l.Name {
		section.Note = "These checks cover the whole bank account, which this ledger shares with all other partners of the same payment API"
	}
	waiting, complete := safeguarding.WaitingThrough(v.View, api, through, safeguarding.MaxWaitingLines)
	table := console.Table{Columns: []console.Column{console.Main("Check"), {Head: "Result", Class: "free state"}}}
	table.Add(underlined(waitingLinesPath(v, api, through), "Unmatched lines"), waitingResult(waiting, complete))
	if !slices.Contains(payment.BankTenants(v.View), api) {
		section.Blocks = []console.Block{table, console.Paragraph("No bank account is set for this ledger, so there is no statement to compare it with.")}
		return section, false
	}
	known := c.compare(v, closingQuestion{api, through, safeguarding.Imports(v.View), waiting})
	difference, statements := differenceResult(known.Value), statementResult(v.View, l, known.Value, through)
	switch {
	case known.Pending:
		difference = console.Quiet("The books are being compared with the bank.")
		statements = difference
	case known.Err != nil:
		difference = console.Look("The books could not be compared with the bank.")
		statements = difference
	case known.Dated != 0:
		difference += console.Text("<small>Compared %v</small>", v.When(known.Dated))
	}
	table.Add(underlined(safeguardingPath(through), "Safeguarding difference"), difference)
	table.Add(underlined(statementsPath(v, through), "Bank statements"), statements)
	section.Blocks = []console.Block{table}
	return section, known.Pending || known.Renewing
}

func (c *closingChecks) compare(v *console.Visit, q closingQuestion) console.SlowAnswer[[]safeguarding.LatestItem] {
	reader := v.Console().Reader
	return c.banks.Answer(v, q, func(ctx context.Context) ([]safeguarding.LatestItem, error) {
		comparison, err := openComparison(ctx, reader)
		if err != nil {
			return nil, err
		}
		comparison.Only(q.api)
		return comparison.LatestItems(q.through)
	})
}

// underlined is a link that shows as one in a table too.
func underlined(path, words string) console.HTML {
	return console.Text(`<a class="plain" href="%v">%v</a>`, path, words)
}

// waitingLinesPath leads to the queue if the reader finds the lines there, and else to the report that lists them.
// A bound ledger has a list of its own.
func waitingLinesPath(v *console.Visit, api string, through ledger.Day) string {
	if payment.IsBound(v.View, api) {
		return waitingLines.path(api)
	}
	home, roles := payment.Clearers(api)
	if home == identity.AEVION && v.Reads(roles...) {
		return console.Path("waiting")
	}
	return safeguardingPath(through)
}

// statementsPath leads to the list of statements if the reader may open it, and else to the day's balances.
func statementsPath(v *console.Visit, through ledger.Day) string {
	if v.Reads(identity.OnCall) {
		return console.Path("bank-files")
	}
	return safeguardingPath(through)
}

func waitingResult(count int, complete bool) console.HTML {
	switch {
	case !complete:
		return console.Look("More than " + console.Number(safeguarding.MaxWaitingLines) + " statement lines are unmatched; some may be dated after this day")
	case count > 0:
		return console.Look(console.Count(count, "statement line up to this day is", "statement lines up to this day are") + " still unmatched")
	}
	return "None up to this day"
}

// differenceResult has a line for each bank account and currency, with the period's last day for which the statements give a balance.
func differenceResult(all []safeguarding.LatestItem) (lines console.HTML) {
	if len(all) == 0 {
		return "The bank account holds no money on this day"
	}
	for _, s := range all {
		var results []console.HTML
		for _, b := range comparedBalances(&s) {
			results = append(results, b.differenceResult())
		}
		if s.IsHeldInDollars() {
			results[0] = console.Plain(s.Currency + " is included in the comparison for US dollars")
		}
		switch {
		case s.WasShort() && len(s.Accounts) > 0:
			results = append(results, console.Fail("On "+s.Day.String()+" the banks held "+console.Sum(*s.Shortfall, s.Currency)+" less than was owed to customers"))
		case s.WasShort():
			results[0] += console.Text(". %v", console.Fail("The bank held "+console.Sum(*s.Shortfall, s.Currency)+" less than was owed to customers"))
		}
		for _, result := range results {
			lines += console.Text("<div>%v</div>", result)
		}
	}
	return lines
}

func (b *comparedBalance) differenceResult() console.HTML {
	day := underlined(safeguardingPath(b.Day), b.Day.String())
	line := console.Text("No difference in %v on %v", b.subject, day)
	switch {
	case b.Bank == nil:
		line = console.Look("Unknown in " + b.subject + ", because there is no bank statement")
	case b.Differs() && b.Name != "":
		line = console.Fail(console.Text("%v on %v", console.Sum(*b.Difference, b.currency)+atBankAccount(b.Name), day))
	case b.Differs():
		line = console.Fail(console.Text("%v on %v", console.Sum(*b.Difference, b.currency), day))
	}
	if b.CarriedFrom != "" {
		line += console.Text(", with the bank’s balance carried over from %v", b.CarriedFrom)
	}
	return line
}

// missingStatement says which statement the bank account lacks for a day. It is empty if none is missing.
func (b *comparedBalance) missingStatement(through ledger.Day) string {
	switch {
	case b.Bank == nil:
		return "No statement in " + b.subject + " closes on or before this day"
	case b.Day < through && !b.StatedLater:
		return "The last statement in " + b.subject + " closes on " + b.Day.String()
	case b.Day < through:
		return "The statements in " + b.subject + " do not prove the balance on this day, so it is compared on " + b.Day.String()
	}
	return ""
}

// statementResult names the statements that the period lacks. A day without one, such as a Sunday, lacks nothing
// if the statements around it prove its balance.
func statementResult(r store.Reader, l book.Ledger, all []safeguarding.LatestItem, through ledger.Day) (lines console.HTML) {
	var missing []string
	for _, s := range all {
		for _, b := range comparedBalances(&s) {
			if words := b.missingStatement(through); words != "" && !s.IsHeldInDollars() {
				missing = append(missing, words)
			}
		}
	}
	gaps := gapsWithin(r, safeguarding.BankTenant(l), ledger.LockOf(r, l.Name).Through, through)
	for _, gap := range gaps[:min(len(gaps), maxGaps)] {
		subject := gap.After.Currency
		if payment.HasSeveralAccounts(r, gap.After.Tenant) {
			subject += atBankAccount(payment.BankAccountOf(gap.After.Tenant))
		}
		missing = append(missing, fmt.Sprintf("A statement in %s is missing between those of %s and %s", subject, gap.After.Closing.Day, gap.Before.Closing.Day))
	}
	if len(gaps) > maxGaps {
		missing = append(missing, "and "+console.Number(len(gaps)-maxGaps)+" more")
	}
	if missing == nil {
		return "None is missing"
	}
	for _, words := range missing {
		lines += console.Text("<div>%v</div>", console.Look(words))
	}
	return lines
}

// gapsWithin returns the gaps between the statements of an API, or of each bank account of a ledger, that may hide a day after
// closed and up to through.
func gapsWithin(r store.Reader, api string, closed, through ledger.Day) []payment.Gap {
	dayOf := func(s *payment.Statement) ledger.Day { return ledger.DayOf(store.TimeOf(s.Closing.Day.Time())) }
	var gaps []payment.Gap
	for _, tenant := range payment.TenantsOf(r, api) {
		gaps = append(gaps, payment.Gaps(payment.Statements(r, tenant))...)
	}
	return slices.DeleteFunc(gaps, func(gap payment.Gap) bool {
		liesBefore := dayOf(&gap.Before) <= closed
		liesAfter := dayOf(&gap.After) >= through && dayOf(&gap.Before) > through
		return liesBefore || liesAfter
	})
}
