package books

import (
	"context"
	"slices"
	"strings"

	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/service/books"
	"coffer/store"
)

// maxInKeptTrial bounds the accounts that are added up beside a request. That takes a few seconds.
const maxInKeptTrial = 250_000

// keptTrials are the pages of trial balances whose sums need more accounts than a request may read.
type keptTrials struct {
	slow console.Slow[trialQuestion, datedTrial]
}

// trialQuestion is all that a page of sums depends on, besides the state.
type trialQuestion struct {
	scope         books.Scope
	depth         int
	branch, first string
	ledgers       string // that the reader sees, with a space between their names
}

// datedTrial is a page as the books were at a time.
type datedTrial struct {
	page books.TrialPage
	at   store.Time
}

// addUp replaces an Unrolled page with the latest sums, if there are any yet.
// The source is the one that the page was read from. It needs an open view.
func (kept *keptTrials) addUp(v *console.Visit, p *trialPage, source *books.Live, depth int) error {
	seen := ledgersOf(source)
	question := trialQuestion{p.Scope, depth, p.Branch, p.First, strings.Join(seen, " ")}
	services, now := v.Console().Services, v.Now()
	known := kept.slow.Answer(v, question, func(ctx context.Context) (datedTrial, error) {
		all, err := reopen(ctx, services, question.scope.Ledger, seen)
		if err != nil {
			return datedTrial{}, err
		}
		page := books.TrialPage{Depth: question.depth, Branch: question.branch, First: question.first}
		err = page.Read(all, question.scope, console.PageRows, maxInKeptTrial)
		return datedTrial{page, now}, err
	})
	p.pending = known.Pending
	p.renewing = known.Renewing
	if known.Pending || known.Err != nil || known.Value.page.Unrolled {
		return known.Err
	}
	p.TrialPage = known.Value.page
	p.addedUp = known.Value.at
	return nil
}

// ledgersOf returns the names of the ledgers that a source covers.
func ledgersOf(source *books.Live) (names []string) {
	source.Only(func(name string) bool {
		names = append(names, name)
		return true
	})
	return names
}

// reopen fixes the books anew, for work beside a request whose reader sees only some ledgers.
func reopen(ctx context.Context, services api.Services, name string, seen []string) (all *books.Live, err error) {
	err = readPart(ctx, services.Reader, func(view *store.View) (err error) {
		all, err = books.Open(ctx, view, services.Reader, services.Personal, name)
		return err
	})
	if err == nil {
		all.Only(func(name string) bool { return slices.Contains(seen, name) })
	}
	return all, err
}
