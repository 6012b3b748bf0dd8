package operator

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"

	"coffer/fsm/ledger"
	"coffer/http/admin"
	"coffer/http/service/books"
	"coffer/store/visible"
)

// Closing is what CloseAll has done with one ledger. Exactly one of Period, Skipped and Error is set.
type Closing struct {
	Ledger  string            `json:"ledger"`
	Period  *books.PeriodView `json:"period,omitempty"`
	Skipped string            `json:"skipped,omitempty"` // why it needed no closing
	Error   string            `json:"error,omitempty"`
}

// failuresNamed is the most ledgers that the error of CloseAll names.
const failuresNamed = 10

// CloseAll closes every ledger through a day, and may be repeated. It goes on past a ledger that cannot
// be closed, and returns what it has done also with an error.
func (o *Operator) CloseAll(ctx context.Context, through ledger.Day, terminal *os.File) (done []Closing, err error) {
	all, err := o.Ledgers(ctx)
	if err != nil {
		return nil, err
	}
	var failed []string
	for _, l := range all.Items {
		if ctx.Err() != nil {
			return done, ctx.Err()
		}
		closing := o.closeOne(ctx, l, through, terminal)
		done = append(done, closing)
		if closing.Error != "" {
			failed = append(failed, l.Name)
		}
	}
	if len(failed) == 0 {
		return done, nil
	}
	names := strings.Join(failed[:min(len(failed), failuresNamed)], ", ")
	if len(failed) > failuresNamed {
		names += ", ..."
	}
	return done, fmt.Errorf("%d of %d ledgers could not be closed: %s", len(failed), len(done), names)
}

// closeOne leaves an unused ledger open. Closing it would keep an import of its history out, or fix
// the time zone of all built-in ledgers.
func (o *Operator) closeOne(ctx context.Context, l admin.Ledger, through ledger.Day, terminal *os.File) Closing {
	closedThrough, wasClosed := ledger.ParseDay(l.ClosedThrough)
	switch {
	case l.Unused:
		return Closing{Ledger: l.Name, Skipped: "it has no transactions"}
	case wasClosed && closedThrough >= through:
		return Closing{Ledger: l.Name, Skipped: "it is closed already through " + l.ClosedThrough}
	}
	period, err := o.ClosePeriod(ctx, l.Name, through.String(), terminal)
	if err != nil {
		return Closing{Ledger: l.Name, Error: err.Error()}
	}
	return Closing{Ledger: l.Name, Period: &period}
}

// PrintClosings writes the result of CloseAll as a table.
func PrintClosings(out io.Writer, all []Closing) error {
	table := visible.NewTable(out)
	table.Row("LEDGER", "RESULT")
	for _, c := range all {
		result := "skipped: " + c.Skipped
		switch {
		case c.Error != "":
			result = "FAILED: " + c.Error
		case c.Period != nil:
			result = fmt.Sprintf("closed through %s: %d accounts, root %s", c.Period.Through, c.Period.Accounts, *c.Period.Root)
		}
		table.Row(c.Ledger, result)
	}
	return table.Flush()
}
