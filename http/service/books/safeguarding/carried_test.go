package safeguarding_test

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// The days around a weekend.
const (
	friday = iota + 1
	saturday
	sunday
	monday
	tuesday
)

// paper is a statement. It has no opening balance if from is zero.
type paper struct {
	number           string
	from, through    int
	opening, closing ledger.Amount
	lines            []dated
	format, currency string
}

// dated is a line of a paper, which names nobody.
type dated struct {
	day    int
	amount ledger.Amount
	doubt  string
}

// source is the same for a paper whichever API imports it.
func (p paper) source() uint64 { return uint64(crc32.ChecksumIEEE(fmt.Append(nil, p))) }

// take imports papers for an API.
func (d *desk) take(api string, papers ...paper) {
	d.Helper()
	for _, p := range papers {
		var intake payment.Intake
		d.Bank.Read(func(v *store.View) { intake = payment.IntakeOf(v, api) })
		s := payment.Statement{
			Account: iban, Currency: cmp.Or(p.currency, d.currency), Source: p.source(), Format: cmp.Or(p.format, "camt.053"), Sequence: p.number,
			Closing: payment.Balance{Day: d.bankDay(p.through), Amount: p.closing},
		}
		if p.from != 0 {
			s.Opening = payment.Balance{Day: d.bankDay(p.from), Amount: p.opening}
		}
		step := payment.Step{Tenant: api, After: intake.Steps, Statements: []payment.Statement{s}}
		for i, l := range p.lines {
			reference := fmt.Sprint(s.Currency, p.number, "/", p.through, "/", i)
			step.Lines = append(step.Lines, payment.Stated{Receipt: payment.Receipt{External: reference}, Line: payment.Line{
				Number: intake.Lines + uint64(i+1), Account: iban, Day: d.bankDay(l.day), Amount: l.amount, Currency: s.Currency, Doubt: l.doubt,
				References: []string{reference}, Mentions: []payment.Mention{{Format: s.Format, Source: s.Source, Day: d.bankDay(l.day)}},
			}})
		}
		bank.By(d.Bank, bank.Root, payment.RecordLines, step)
	}
}

// bankOn is the bank's balance in a currency, with the day from which it is carried over.
func (d *desk) bankOn(day int, currency string) string {
	d.Helper()
	for _, i := range d.report(day).Items {
		if i.Currency == currency && i.Bank != nil {
			return strings.TrimSpace(fmt.Sprint(int64(*i.Bank), " ", i.CarriedFrom))
		}
	}
	return "unknown"
}

func daily(number string, day int, opening ledger.Amount, lines ...dated) paper {
	p := paper{number: number, from: day, through: day, opening: opening, closing: opening, lines: lines}
	for _, l := range lines {
		p.closing += l.amount
	}
	return p
}

func (p paper) since(day int) paper { p.from = day; return p }

func (p paper) closingAt(amount ledger.Amount) paper { p.closing = amount; return p }

func (p paper) in(format string) paper { p.format = format; return p }

func line(day int, amount ledger.Amount) dated { return dated{day: day, amount: amount} }

func repeat(day int, amount ledger.Amount) dated { return dated{day, amount, payment.Doubtful} }

const unproven = ledger.Amount(-1)

var (
	onFriday = daily("7", friday, 0, line(friday, 500))
	onMonday = daily("8", monday, 500, line(monday, 7))
)

var weekends = []struct {
	name             string
	papers           []paper
	saturday, sunday ledger.Amount
}{
	{"the next statement opens with the last balance", []paper{onFriday, onMonday}, 500, 500},
	{"the statements come in the other order", []paper{onMonday, onFriday}, 500, 500},
	{"no statement follows", []paper{onFriday}, unproven, unproven},
	{"no statement precedes", []paper{onMonday}, unproven, unproven},
	{"the next statement opens with another balance", []paper{onFriday, daily("8", monday, 600)}, unproven, unproven},
	{"a number is missing", []paper{onFriday, daily("10", monday, 500)}, unproven, unproven},
	{"a number is missing in one of two formats", []paper{
		onFriday, daily("", friday, 0).closingAt(500).in("bai2"), daily("10", monday, 500), daily("", monday, 500).in("bai2"),
	}, unproven, unproven},
	{"the numbers begin again", []paper{onFriday, daily("1", monday, 500)}, 500, 500},
	{"the next number comes after weeks", []paper{onFriday, daily("8", 20, 500)}, 500, 500},
	{"five days lack a statement without a number", []paper{onFriday, daily("", friday+6, 500)}, 500, 500},
	{"six days lack a statement without a number", []paper{onFriday, daily("", friday+7, 500)}, unproven, unproven},
	{"the next statement has lines of the weekend", []paper{
		onFriday, daily("8", monday, 500, line(saturday, 30), line(sunday, -4), line(monday, 7)).since(saturday),
	}, 530, 526},
	{"the lines of the weekend cancel each other", []paper{onFriday, daily("8", monday, 500, line(saturday, 30), line(monday, -30))}, 530, 530},
	{"the next statement has a line of Friday evening", []paper{onFriday, daily("8", monday, 500, line(friday, 30))}, 530, 530},
	{"a longer statement covers a missing one", []paper{
		onFriday, daily("10", monday, 530), daily("", tuesday, 0, line(sunday, 30)).since(friday).closingAt(530).in("mt940"),
	}, 500, 530},
	{"there are several statements a day", []paper{
		onFriday, daily("8", friday, 500, line(friday, 20)), daily("10", monday, 527, line(monday, 1)), daily("9", monday, 520, line(monday, 7)),
	}, 520, 520},
	{"the last statement of Friday is missing", []paper{onFriday, daily("9", monday, 520)}, unproven, unproven},
	{"the lines join two closing balances", []paper{onFriday.since(0), daily("", monday, 500, line(sunday, 30), line(monday, 7)).since(0)}, 500, 530},
	{"the lines do not join two closing balances", []paper{onFriday.since(0), onMonday.since(0).closingAt(600)}, unproven, unproven},
	{"a number is missing between two closing balances", []paper{onFriday.since(0), daily("10", monday, 500).since(0)}, unproven, unproven},
	{"a possible repeat is in the balance", []paper{onFriday, daily("8", monday, 500, repeat(sunday, 30))}, 500, 530},
	{"a possible repeat is not in the balance", []paper{onFriday, daily("8", monday, 500, repeat(sunday, 30)).closingAt(500)}, 500, 500},
	{"one of two possible repeats is in the balance", []paper{
		onFriday, daily("8", monday, 500, repeat(sunday, 30), repeat(monday, 30)).closingAt(530),
	}, 500, unproven},
	{"possible repeats cancel each other", []paper{onFriday, daily("8", monday, 500, repeat(sunday, 30), repeat(monday, -30))}, 500, unproven},
}

func TestADayWithoutAStatementHasTheBalanceThatTheStatementsProve(t *testing.T) {
	for _, c := range weekends {
		t.Run(c.name, func(t *testing.T) {
			d := aevion(t, fsmtest.Options{}, 0)
			d.on(20)
			d.take(d.api, c.papers...)
			for day, amount := range map[int]ledger.Amount{saturday: c.saturday, sunday: c.sunday} {
				if amount == unproven {
					d.Equal(d.bankOn(day, d.currency), "unknown")
					continue
				}
				d.Equal(d.bankOn(day, d.currency), fmt.Sprint(int64(amount), " ", d.day(friday)))
				d.wantsOn(day, figures{amount, 0, 0, amount})
			}
		})
	}
}

func TestEachCurrencyIsCarriedOverByItsOwnStatements(t *testing.T) {
	d := aevion(t, fsmtest.Options{}, 0)
	d.on(monday)
	dollars := []paper{daily("1", friday, 0, line(friday, 9)), daily("2", saturday, 9, line(saturday, 1))}
	for i := range dollars {
		dollars[i].currency = "USD"
	}
	d.take(d.api, dollars...)
	d.take(d.api, onFriday, onMonday)
	d.Equal([]string{d.bankOn(saturday, "USD"), d.bankOn(sunday, "USD")}, []string{"10", "unknown"})
	d.Equal(d.bankOn(sunday, "KZT"), "500 "+d.day(friday).String())

	latest, err := d.open().LatestItems(d.day(sunday))
	d.must(err)
	d.Equal([]any{len(latest), latest[0].Day, latest[1].Day}, []any{2, d.day(sunday), d.day(saturday)})
}

func TestAWeekendLineOnASharedAccountCountsOnce(t *testing.T) {
	d := aevion(t, fsmtest.Options{}, 0)
	d.Set("QASH_BANK_ACCOUNT", "Example Ltd;"+iban+";COBADEFFXXX")
	d.on(monday)
	next := daily("8", monday, 500, line(saturday, 30), line(monday, -30))
	want := "530 " + d.day(friday).String()
	d.take(d.api, onFriday)
	d.take("qash", next)
	d.Equal(d.bankOn(sunday, d.currency), want)
	d.take(d.api, next)
	d.Equal(d.bankOn(sunday, d.currency), want)
}

func TestALedgerIsReconciledOnAWeekend(t *testing.T) {
	d := shop(t)
	d.on(monday)
	d.books(sunday, 700, payment.Receipt{External: "instant", Reference: d.reference})
	d.state(0)
	d.take(d.api, daily("", monday, 1500).closingAt(2200))
	d.wants(firstDayOfShop, firstDayOfShop, figures{2200, 1700, 500}, figures{2200, 1700, 500})
	d.Equal([]string{d.item(friday).CarriedFrom, d.item(sunday).CarriedFrom}, []string{"", d.day(friday).String()})
}

func TestACarriedBalanceShowsThatAConfirmedDepositWasNotAtTheBank(t *testing.T) {
	d := shop(t)
	d.on(monday)
	d.post(saturday, "promised", bank.Move("cash", "customers:bob", 600))
	d.Equal(*d.report(sunday).Items[0].Shortfall, ledger.Amount(0))
	d.take(d.api, daily("", monday, 1500))
	d.wantsOn(sunday, figures{1500, 1600, 500, 0, -600, 0})
	d.Equal(*d.item(sunday).Shortfall, ledger.Amount(100))
}

func TestEachFormatSaysThatABalanceIsCarriedOver(t *testing.T) {
	d := aevion(t, fsmtest.Options{}, 0)
	d.on(monday)
	d.take(d.api, onFriday, onMonday)
	from := d.day(friday).String()
	for format, want := range map[string]string{"table": "carried over from " + from, "csv": ",0.00," + from + "\n", "json": `"carriedFrom": "` + from + `"`} {
		var text strings.Builder
		d.must(d.report(sunday).Write(&text, format))
		if !strings.Contains(text.String(), want) {
			t.Errorf("the %s lacks %q:\n%s", format, want, text.String())
		}
	}
}
