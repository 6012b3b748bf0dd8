//go:build measure

package bench

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"
)

// history is P23: an account with a line for 10 of --transfers against one with a thousandth
// of that, both spread over the past year. Targets: a past balance and the first page of a
// statement take at most twice as long on the former; there, a posting dated a year back
// takes at most three times as long as one of today.
var history = benchmark{id: "P23", verb: "ledger", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	l, err := b.openBooks(ctx, "long", "short")
	if err != nil {
		return nil, err
	}
	var days [365]string
	for i := range days {
		days[i] = time.Now().UTC().AddDate(0, 0, i-len(days)).Format(time.DateOnly)
	}
	long, short := max(1, int(b.Transfers/10)), max(1, int(b.Transfers/10_000))
	for account, lines := range map[string]int{"long": long, "short": short} {
		if err := l.book(ctx, lines, func(i int) transaction { return transaction{days[i*len(days)/lines], "bank", account, anyAmount()} }); err != nil {
			return nil, err
		}
	}
	early := days[:300] // behind each of them, a thousand lines a year still fill a page
	balance := func(account string) phase { return l.reading(account+"?date=", days[:], `"balance":`) }
	statement := func(account string) phase { return l.reading(account+"/statement?from=", early, `"closing":`) }
	dated := func(day string) phase {
		return l.single(func() transaction { return transaction{day, "bank", "long", anyAmount()} })
	}
	sizes := fmt.Sprintf("%s lines against %s", whole(float64(long)), whole(float64(short)))
	var figures []figure
	for _, row := range []struct {
		what   string
		run    func(context.Context, phase) (measured, error)
		phases [2]phase // the usual case, and the one that may cost more
		atMost float64
	}{
		{"a past balance, " + sizes, b.load, [2]phase{balance("short"), balance("long")}, 2},
		{"page of a statement, " + sizes, b.load, [2]phase{statement("short"), statement("long")}, 2},
		{"a posting dated a year back against one of today", b.transfer, [2]phase{dated(""), dated(days[0])}, 3},
	} {
		var m [2]measured
		for i, p := range row.phases {
			if m[i], err = row.run(ctx, p); err != nil {
				return nil, err
			}
		}
		figures = append(figures, figure{
			what: row.what, value: m[0].perSecond / m[1].perSecond, unit: "x", atMost: row.atMost,
			note: fmt.Sprintf("%s/s against %s/s; processor time %.0f us against %.0f us", whole(m[1].perSecond), whole(m[0].perSecond), m[1].server, m[0].server),
		})
	}
	return figures, nil
}}

// reading is a phase that asks for a path below the accounts, with any of the days at its end.
func (l *books) reading(path string, days []string, wanted string) phase {
	p := l.singles()
	p.stream = func() stream {
		var request []byte
		return func() ([]byte, string) {
			request = appendRequest(request[:0], "GET", "/ledger/v1/accounts/"+path+days[rand.IntN(len(days))], l.key, nil)
			return request, wanted
		}
	}
	return p
}
