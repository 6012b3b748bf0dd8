package books

import (
	"context"
	"slices"
	"strings"
	"time"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/console"
	"coffer/http/service/books/safeguarding"
	"coffer/store"
)

// maxEntriesCompared is the length of the chain up to which a request itself compares the books with the bank.
const maxEntriesCompared = 2000

// keptReports are the safeguarding reports of large books. Such a report reads every account, which takes too long for a page.
type keptReports struct {
	slow console.Slow[reportQuestion, datedReport]
}

// reportQuestion counts the imports, so that a report from before the latest statement is never shown.
type reportQuestion struct {
	day     ledger.Day
	imports uint64
}

// datedReport covers all bank accounts, whoever has asked for it.
type datedReport struct {
	report safeguarding.Report
	at     store.Time
}

// content shows the latest report for a day, of the APIs that the reader sees. It needs an open view.
func (kept *keptReports) content(v *console.Visit, day ledger.Day, sees func(api string) bool) (console.Content, error) {
	reader, now := v.Console().Reader, v.Now()
	known := kept.slow.Answer(v, reportQuestion{day, safeguarding.Imports(v.View)}, func(ctx context.Context) (datedReport, error) {
		comparison, err := openComparison(ctx, reader)
		if err != nil {
			return datedReport{}, err
		}
		report, err := comparison.Report(day)
		return datedReport{report, now}, err
	})
	if known.Pending {
		return console.Content{Headline: "The books are being compared with the bank", Live: 2 * time.Second}, nil
	}
	content := safeguardingContent(seenPart(known.Value.report, sees))
	content.Lead += console.Text(" Compared %v.", v.When(known.Value.at))
	if known.Renewing {
		content.Live = 2 * time.Second
	}
	return content, known.Err
}

// seenPart is a copy of a report without what Comparison.Keep would have left out.
func seenPart(report safeguarding.Report, sees func(api string) bool) safeguarding.Report {
	if !sees(book.Platform) {
		report.NotCovered = nil
	}
	report.Items = slices.DeleteFunc(slices.Clone(report.Items), func(i safeguarding.Item) bool {
		return slices.ContainsFunc(i.APIs(), func(api string) bool { return !sees(api) })
	})
	report.Cover = slices.DeleteFunc(slices.Clone(report.Cover), func(c safeguarding.Cover) bool {
		return slices.ContainsFunc(strings.Split(c.API, "+"), func(api string) bool { return !sees(api) })
	})
	return report
}
