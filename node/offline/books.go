package offline

import (
	"context"
	"fmt"
	"io"
	"os"
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/http/service/books"
	"coffer/node/display"
	"coffer/snapshot/audit"
	"coffer/store"
	"coffer/store/visible"
)

// WriteBooks verifies an auditor's export and writes a report from it. It returns an exit code of
// coffer verify snapshot. An export that is refused leaves out untouched: its findings go to the
// terminal, as progress and remarks do.
func WriteBooks(ctx context.Context, dir, policyFile string, r books.Request, out io.Writer, terminal *os.File) (int, error) {
	return readExport(ctx, dir, policyFile, terminal, func(b *exportedBooks) error {
		if err := b.introduce(r.Scope, terminal); err != nil {
			return err
		}
		return display.Document(out, r.Format, func(to io.Writer) error { return r.Write(to, b) })
	})
}

// ExportedPeriods verifies an auditor's export and returns the closings of a ledger in it, the oldest first.
// The exit code and the terminal are as for WriteBooks. The time of a closing is that of its chain entry.
func ExportedPeriods(ctx context.Context, dir, policyFile, name string, terminal *os.File) (periods []books.PeriodView, code int, err error) {
	periods = []books.PeriodView{}
	code, err = readExport(ctx, dir, policyFile, terminal, func(b *exportedBooks) error {
		err := b.scan("closings", func(f *ledger.Fact) error {
			if f.IsClosing() && f.PrivateText("ledger") == name {
				periods = append(periods, books.PeriodOfEntry(f))
			}
			return nil
		})
		if err != nil || len(periods) > 0 {
			return err
		}
		return b.introduce(books.Scope{Ledger: name}, io.Discard)
	})
	return periods, code, err
}

// readExport calls read only with an export that it has verified.
func readExport(ctx context.Context, dir, policyFile string, terminal *os.File, read func(*exportedBooks) error) (int, error) {
	bar := display.NewProgressBar(terminal)
	defer bar.Clear()
	var export *audit.Verified
	policy, report := audit.ReadPolicy(policyFile)
	if policy != nil {
		export, report = audit.Snapshot{Dir: os.DirFS(dir), Policy: policy, Progress: bar.Show}.Open(ctx)
	}
	if export == nil {
		bar.Clear()
		return report.ExitCode, report.Print(terminal)
	}
	b := &exportedBooks{ctx: ctx, export: export, bar: bar, chart: exportedChart{}}
	err := b.learn()
	if err == nil {
		err = read(b)
	}
	if err != nil {
		return audit.ExitUsage, err
	}
	return audit.ExitOK, nil
}

// progress is a bar on a terminal.
type progress interface {
	Show(step string, done, all uint64)
	Clear()
}

// exportedBooks is the books.Source of a verified export. It keeps the accounts in memory, and reads the
// entries again for each question.
type exportedBooks struct {
	ctx      context.Context
	export   *audit.Verified
	bar      progress
	calendar ledger.Calendar
	chart    exportedChart
	accounts []*exportedAccount // by ledger and name

	summed books.Scope // the last one that was asked for
	sums   map[*exportedAccount]ledger.Sums
}

// fact reads an entry, which is good until the next one is read.
func (b *exportedBooks) fact(index uint64) (ledger.Fact, error) {
	if err := b.ctx.Err(); err != nil {
		return ledger.Fact{}, err
	}
	row, err := b.export.Row(index)
	if err != nil {
		return ledger.Fact{}, err
	}
	f, err := ledger.ExportedFact(row.Entry, row.Opening)
	if err != nil {
		return f, fmt.Errorf("entry %d: %w", index, err)
	}
	return f, nil
}

// scan visits all entries in the order of booking.
func (b *exportedBooks) scan(step string, visit func(*ledger.Fact) error) error {
	defer b.bar.Clear()
	for index := range b.export.Size {
		if index%4096 == 0 {
			b.bar.Show(step, index, b.export.Size)
		}
		f, err := b.fact(index)
		if err == nil {
			err = visit(&f)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// learn finds the accounts and the calendar. What the entries do not explain of a balance, erased ones have moved.
func (b *exportedBooks) learn() error {
	err := b.scan("accounts", func(f *ledger.Fact) error {
		if calendar, ok := f.Calendar(); ok {
			b.calendar = calendar
		}
		return b.chart.learn(f)
	})
	for _, balance := range b.export.Balances {
		b.chart.account(store.ID(balance.Account), balance.Currency).forward += ledger.Amount(balance.Amount)
	}
	b.accounts = b.chart.sorted()
	return err
}

// ErasedEntries implements books.PartialSource. An entry of the ledger API is never emptied.
func (b *exportedBooks) ErasedEntries(s books.Scope) int {
	for id, a := range b.chart {
		if s.Ledger != "" && a.in(s) && ledger.IsOwn(id) {
			return 0
		}
	}
	return len(b.export.Erased)
}

// introduce refuses a ledger that the export does not show, and says where the report can differ from a node's.
func (b *exportedBooks) introduce(s books.Scope, terminal io.Writer) error {
	ofPartners := books.PartnersRemark(s.Ledger, b.partnersOf(s.Ledger))
	if !slices.Contains([]string{"", identity.AEVION, identity.VirtuOZ}, s.Ledger) &&
		!slices.ContainsFunc(b.accounts, func(a *exportedAccount) bool { return a.in(s) }) {
		if ofPartners != "" {
			return fmt.Errorf("the export has no account in a ledger named %q; %s", s.Ledger, ofPartners)
		}
		return fmt.Errorf("the export has no account in a ledger named %q; check the ledger's name", s.Ledger)
	}
	remarks, unplaced := "", 0
	if erased := b.ErasedEntries(s); erased > 0 {
		remarks = fmt.Sprintf("Erased entries: %d. The report has no lines for them. Their amounts are included in the opening balances of every period, "+
			"and are taken from balances.jsonl without being recomputed.\n", erased)
	}
	for _, a := range b.accounts {
		if a.ledger == unknownLedger {
			unplaced++
		}
	}
	if unplaced > 0 {
		remarks += fmt.Sprintf("Accounts whose ledger cannot be determined from the export: %d. They are listed under the ledger %s.\n", unplaced, unknownLedger)
	}
	if ofPartners != "" {
		remarks += "warning: " + ofPartners + "\n"
	}
	_, err := visible.WriteLines(terminal, remarks)
	return err
}

// partnersOf returns the ledgers in which a payment API keeps its partners' money, by name.
func (b *exportedBooks) partnersOf(platform string) (names []string) {
	for _, a := range b.accounts {
		if platform != "" && a.platform == platform && a.ledger != platform {
			names = append(names, a.ledger)
		}
	}
	return slices.Compact(names)
}

// Today is the day on which the export was made, or its latest value date if a ledger's zone was ahead.
func (b *exportedBooks) Today() (ledger.Day, error) {
	today := b.calendar.DayAt(store.TimeOf(b.export.Created))
	for _, a := range b.accounts {
		today = max(today, a.lastDay)
	}
	return today, nil
}
