package safeguarding_test

import (
	"context"
	"fmt"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/service/books/safeguarding"
	"coffer/store"
)

const iban = "DE89370400440532013000"

// desk is a bank account with the books of one API. It plays the bank too, whose balance follows from its own lines alone.
type desk struct {
	*bank.Bank
	api, currency string
	first         ledger.Day // day 1
	booked        []bankLine
	imported      map[string]int // lines, by API
	unstated      ledger.Amount  // what the account holds without a line

	ann, admin, second fsm.Actor
	wallet             store.ID
	reference          string // of Ann's wallet
}

type bankLine struct {
	day     int // 0 for a line without a date
	amount  ledger.Amount
	receipt payment.Receipt
	doubt   string
	amend   func(*payment.Line) // adds what an import would have found out
}

func (d *desk) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) (err error) {
	d.Bank.Read(func(v *store.View) { err = read(v) })
	return err
}

func newDesk(b *bank.Bank, api, currency string) *desk {
	return &desk{Bank: b, api: api, currency: currency, first: ledger.DayOf(b.Clock), imported: map[string]int{}}
}

// aevion has Ann with a wallet in KZT, which holds an amount from the sandbox.
func aevion(t *testing.T, o fsmtest.Options, sandbox ledger.Amount) *desk {
	t.Helper()
	d := newDesk(bank.New(t, o), identity.AEVION, "KZT")
	d.admin, d.second = d.Admin(), d.hire(identity.AEVION, "timur@example.org", identity.MoneyAdmin)
	d.ann = d.Register("ann@example.org")
	d.wallet = d.Open("KZT", "", sandbox)
	d.Set("COFFER_SANDBOX", "0")
	d.Set("QPAYNET_BANK_ACCOUNT", "Example Ltd;"+iban+";COBADEFFXXX")
	if o.Version != 1 {
		d.reference = fsmtest.Must(d.Machine, payment.GiveReference, payment.OfWallet{Wallet: d.wallet}).Reference
	}
	return d
}

// funded has 10,000 in Ann's wallet, booked by the bank and imported on day 1.
func funded(t *testing.T) *desk {
	t.Helper()
	d := aevion(t, fsmtest.Options{}, 0)
	d.books(1, 10_000, payment.Receipt{External: "in", Reference: d.reference})
	d.state(1)
	return d
}

func (d *desk) hire(tenant, email, role string) fsm.Actor {
	who := d.RegisterIn(tenant, email)
	bank.By(d.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: tenant, User: store.ID(who.ID)}, Role: role})
	return who
}

// on moves the clock to a day.
func (d *desk) on(day int) {
	d.Advance(int64(d.day(day)-ledger.DayOf(d.Clock)) * store.Day)
}

func (d *desk) day(number int) ledger.Day { return d.first + ledger.Day(number-1) }

func (d *desk) bankDay(number int) payment.Day {
	return payment.DayOf(store.Time(int64(d.day(number)) * store.Day))
}

// books lets the bank book a line.
func (d *desk) books(day int, amount ledger.Amount, r payment.Receipt) {
	d.booked = append(d.booked, bankLine{day: day, amount: amount, receipt: r})
}

// state imports the new lines, and a closing balance for each day up to one.
func (d *desk) state(through int) {
	d.Helper()
	step := payment.Step{Tenant: d.api}
	var intake payment.Intake
	d.Bank.Read(func(v *store.View) { intake = payment.IntakeOf(v, d.api) })
	step.After = intake.Steps
	for i := d.imported[d.api]; i < len(d.booked); i++ {
		b := d.booked[i]
		l := payment.Line{
			Number: intake.Lines + uint64(len(step.Lines)+1), Account: iban, Day: d.bankDay(b.day), Undated: b.day == 0, Amount: b.amount, Currency: d.currency,
			Reversal: b.receipt.Reversal, References: []string{b.receipt.External}, Doubt: b.doubt, Stripe: b.receipt.External == "stripe",
		}
		if b.amend != nil {
			b.amend(&l)
		}
		step.Lines = append(step.Lines, payment.Stated{Line: l, Receipt: b.receipt})
		if b.day == 0 {
			d.booked[i].day = int(ledger.DayOf(d.Clock)-d.first) + 1
		}
	}
	d.imported[d.api] = len(d.booked)
	for day := 1; day <= through; day++ {
		closing := payment.Balance{Day: d.bankDay(day), Amount: d.unstated}
		for _, b := range d.booked {
			if b.day <= day && b.doubt == "" {
				closing.Amount += b.amount
			}
		}
		step.Statements = append(step.Statements, payment.Statement{Account: iban, Currency: d.currency, Source: uint64(day), Format: "camt.053", Closing: closing})
	}
	bank.By(d.Bank, bank.Root, payment.RecordLines, step)
}

func (d *desk) line(external string) store.ID {
	var u payment.Unmatched
	d.Bank.Read(func(v *store.View) { u, _ = payment.FindUnmatched(v, d.api, payment.Bank, external) })
	return u.ID
}

func (d *desk) dismiss(external string) {
	d.Helper()
	bank.By(d.Bank, bank.Root, payment.EndUnmatched, payment.Ending{ID: d.line(external), Reason: "sealed"})
}

// clear books a waiting line of AEVION, and returns its payment.
func (d *desk) clear(external string, as payment.ClearAs) store.ID {
	d.Helper()
	c := payment.Clear{Tenant: d.api, ID: d.line(external), As: as, To: d.wallet, Payer: "sealed"}
	if asked := bank.By(d.Bank, d.admin, approval.AskFor, c.Act()); asked.Wish.ID != "" {
		bank.By(d.Bank, d.second, approval.ApproveWish, approval.Decide{ID: asked.Wish.ID})
	}
	var u payment.Unmatched
	d.Bank.Read(func(v *store.View) { u, _ = payment.GetUnmatched(v, d.api, c.ID) })
	return u.Payment
}

// payout is one of 1,000 with a fee of 1 that is in a file for the bank.
func (d *desk) payout() store.ID {
	d.Helper()
	transfer := wallet.Transfer{From: d.wallet, Amount: 1000, Booking: bank.Withdrawals}
	id := bank.By(d.Bank, d.ann, payment.RequestPayout, payment.Payout{Method: "card", Destination: "sealed", Transfer: transfer}).Payment.ID
	bank.By(d.Bank, d.admin, payment.ApprovePayout, payment.Review{ID: id})
	bank.By(d.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: d.api})
	return id
}

func (d *desk) outcome(o payment.Outcome) {
	d.Helper()
	bank.By(d.Bank, bank.Root, payment.ImportOutcomes, payment.Outcomes{Tenant: d.api, Rows: []payment.Outcome{o}})
}

func naming(payout store.ID, external string, reversal bool) payment.Receipt {
	return payment.Receipt{External: external, Payout: string(payout[len(payout)-32:]), Reversal: reversal}
}

func (d *desk) open() (c *safeguarding.Comparison) {
	d.Helper()
	d.must(d.Read(d.Context(), fsm.Stale, func(v *store.View) (err error) {
		c, err = safeguarding.Open(d.Context(), v, d)
		return err
	}))
	return c
}

func (d *desk) must(err error) {
	d.Helper()
	if err != nil {
		d.Fatal(err)
	}
}

func (d *desk) report(day int) safeguarding.Report {
	d.Helper()
	r, err := d.open().Report(d.day(day))
	d.must(err)
	return r
}

// figures are bank, owed, own, unmatched, inTransit and difference.
type figures [6]ledger.Amount

// wants checks the days from the first on. Entries must add up to their figures, and the alarm must agree with the last stated day.
func (d *desk) wants(days ...figures) {
	d.Helper()
	for number, want := range days {
		d.wantsOn(number+1, want)
	}
	c := d.open()
	alarms, err := c.Alarms()
	d.must(err)
	last := d.item(int(c.UsualDay(d.Clock.Std())-d.first) + 1)
	d.Equal(len(alarms) > 0, last.Differs() || last.IsShort())
}

func (d *desk) item(day int) *safeguarding.Item {
	d.Helper()
	for _, i := range d.report(day).Items {
		if i.Currency == d.currency && i.Bank != nil {
			return &i
		}
	}
	d.Fatalf("day %d has no stated balance in %s", day, d.currency)
	return nil
}

func (d *desk) wantsOn(day int, want figures) {
	d.Helper()
	i, sums := d.item(day), map[safeguarding.Figure]ledger.Amount{}
	for _, e := range i.Between {
		sums[e.Figure] += e.Amount
	}
	got := figures{*i.Bank, i.Owed, i.Own, i.Unmatched, i.InTransit, *i.Difference}
	if got != want || i.Omitted == 0 && (sums[safeguarding.Unmatched] != i.Unmatched || sums[safeguarding.InTransit] != i.InTransit) {
		d.Errorf("day %d: got %v, want %v, between them %s", day, got, want, fmt.Sprint(i.Between))
	}
}
