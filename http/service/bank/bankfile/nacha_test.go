package bankfile

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/service/bank/banklink/double"
	"coffer/store"
)

const payeesBank = "987654320"

func dollars(n int, amount ledger.Amount, to payment.BankAccount) Payout {
	return Payout{ID: fmt.Sprintf("po_abcdef%09x%017x", n, 0), Amount: amount, Currency: "USD", Method: payment.ToAccount, To: to}
}

func bob() payment.BankAccount {
	return payment.BankAccount{Number: "7700123", BankCode: payeesBank, Owner: "Bob Example"}
}

// achBatch is made on the Friday before Independence Day 2027, at ten in New York.
func achBatch(isBalanced bool) *Batch {
	b := &Batch{Batch: payment.Batch{Tenant: "shop", Number: 7, Version: 5, Debtor: settings.Account{Name: "Müller & Söhne Incorporated", Number: "4400123456", BIC: "123456780"}}}
	b.Payouts = []Payout{
		dollars(1, 1050, payment.BankAccount{Number: "77 00-123", BankCode: "987-654-320", Owner: "Łukasz Әли\nwith a very long name", Note: "Invoice 7 €\t<MsgId>x<"}),
		dollars(2, 200, payment.BankAccount{Number: "12345678901234567", BankCode: payeesBank, Owner: "Shop LLC", Business: true}),
		dollars(3, 3, payment.BankAccount{Number: "5", BankCode: payeesBank, Owner: "Eva", Savings: true}),
		dollars(4, 40, bob()),
	}
	b.Payouts[3].Speed = payment.SameDay
	var times payment.ACHExport
	times, b.Date = ACHDays(dayOf("2027-07-02").Add(14*store.Hour), 0, nil)
	profile := payment.ACHProfile{Routing: "123456780", CompanyID: "1999999999", Origin: "1999999999", Description: "PAYOUT", Balanced: isBalanced}
	sender := payment.Originator{Profile: profile, LastTrace: 10, Day: 20270702, Files: 26}
	b.NumberACH(&sender, &times)
	return b
}

func TestABankOfItsOwnReadsTheNACHAFile(t *testing.T) {
	want := double.Order{Number: "7", Stamp: "2707020", Batches: [][]double.Entry{
		{{Code: 22, Routing: payeesBank, Account: "7700123", Amount: 40, ID: "ABCDEF000000004", Name: "BOB EXAMPLE", Trace: "123456780000014", Class: "PPD", Day: "270702"}},
		{
			{
				Code: 22, Routing: payeesBank, Account: "7700-123", Amount: 1050, ID: "ABCDEF000000001", Name: "LUKASZ ALI WITH A VERY", Trace: "123456780000011",
				Addendum: "INVOICE 7 EUR <MSGID>X<", Class: "PPD", Day: "270706",
			},
			{Code: 32, Routing: payeesBank, Account: "5", Amount: 3, ID: "ABCDEF000000003", Name: "EVA", Trace: "123456780000013", Class: "PPD", Day: "270706"},
		},
		{{Code: 22, Routing: payeesBank, Account: "12345678901234567", Amount: 200, ID: "ABCDEF000000002", Name: "SHOP LLC", Trace: "123456780000012", Class: "CCD", Day: "270706"}},
	}}
	for _, batch := range want.Batches {
		for i := range batch {
			batch[i].Company = "MULLER & SOHNE I"
		}
	}
	for _, isBalanced := range []bool{false, true} {
		file := written(t, NACHA, achBatch(isBalanced))
		bank := double.NewUS(double.New("4400123456", "USD", time.Time{}), double.US{Routing: "123456780", CompanyID: "1999999999", WantsBalance: isBalanced})
		got, err := bank.ReadOrder([]byte(file))
		if diff := cmp.Diff(want, got); err != nil || diff != "" {
			t.Errorf("balanced: %v: %v\n%s\n%s", isBalanced, err, diff, file)
		}
		if _, err := bank.ReadOrder([]byte(strings.Replace(file, "0000001050", "0000001051", 1))); err == nil {
			t.Error("the bank takes anything")
		}
	}
}

// A new release of the library must not change a batch that the bank has had.
func TestANACHAFileKeepsItsBytes(t *testing.T) {
	b := achBatch(true)
	b.Payouts = b.Payouts[3:]
	want := []string{
		"101 123456780199999999927070210000094101                       MULLER & SOHNE INCORPORSHOP    ",
		"5200MULLER & SOHNE I7                   1999999999PPDPAYOUT          270702   1123456780000001",
		"6229876543207700123          0000000040ABCDEF000000004BOB EXAMPLE             0123456780000014",
		"6271234567804400123456       0000000040OFFSET         MULLER & SOHNE INCORPO  0123456780000015",
		"820000000201111111100000000000400000000000401999999999                         123456780000001",
		"9000001000001000000020111111110000000000040000000000040                                       ",
	}
	for range 4 {
		want = append(want, strings.Repeat("9", 94))
	}
	if diff := cmp.Diff(append(want, ""), strings.Split(written(t, NACHA, b), "\r\n")); diff != "" {
		t.Error(diff)
	}
}

func TestASentNACHAFileTellsItsBatch(t *testing.T) {
	b := achBatch(true)
	file := written(t, NACHA, b)
	for _, saved := range []string{file, strings.ReplaceAll(file, "\r\n", ""), "\ufeff" + strings.ReplaceAll(file, "\r", "")} {
		sent, err := ReadSent("shop", []byte(saved))
		got := fmt.Sprint(sent.Number, sent.Payouts, sent.ACH.OfDay, sent.ACH.LastTrace, sent.ACH.Sums, sent.Date == b.Date, sent.Entries[0] == b.Payouts[3].ACH, err)
		const want = "7 [abcdef000000004 abcdef000000001 abcdef000000003 abcdef000000002] 27 14 [{{false true false 0} 40} {{false false false 0} 1053} {{true false false 0} 200}] true true <nil>"
		if got != want {
			t.Errorf("got %s", got)
		}
	}
	if terms := SentTerms([]byte(file)); len(terms) != 4 || terms[1] != SpellingsOf(1050, "USD", "77 00-123")[1] {
		t.Errorf("the terms are %v", terms)
	}
	for tenant, text := range map[string]string{"other": file, "shop": file[:5*96]} {
		if _, err := ReadSent(tenant, []byte(text)); err == nil {
			t.Errorf("%s takes %q", tenant, text)
		}
	}
}

func TestWhatACHCannotCarryIsLeftOut(t *testing.T) {
	for cause, change := range map[string]func(*Payout){
		"ACH pays only US dollars":      func(p *Payout) { p.Currency = "EUR" },
		"a bank account in the US":      func(p *Payout) { p.To.Country = "CA" },
		"does not go to a bank account": func(p *Payout) { p.To.Number = germanIBAN },
		"not a US routing number":       func(p *Payout) { p.To.BankCode = "987654321" },
		"routing number of nine":        func(p *Payout) { p.To.BankCode = "000000000" },
		"longer than 17":                func(p *Payout) { p.To.Number = strings.Repeat("1", 18) },
		"lacks the payee's name":        func(p *Payout) { p.To.Owner = " " },
		"99,999,999.99":                 func(p *Payout) { p.Amount = maxACHEntry + 1 },
		"Same Day ACH":                  func(p *Payout) { p.Speed, p.Amount = payment.SameDay, maxSameDay+1 },
		"needs the format pain.001":     func(p *Payout) { p.Speed = payment.Instant },
	} {
		b := achBatch(false)
		change(&b.Payouts[1])
		chosen, unfit := b.Choose(NACHA)
		if len(chosen) != 3 || len(unfit) != 1 || !strings.Contains(unfit[0].Reason, cause) {
			t.Errorf("%s: %d are chosen, and these left out: %v", cause, len(chosen), unfit)
		}
	}
}

func TestABalancedFileHoldsNoMoreThanOneEntryCanDebit(t *testing.T) {
	for isBalanced, want := range map[bool]int{false: 4, true: 1} {
		b := achBatch(isBalanced)
		b.Payouts[0].Amount = maxACHEntry
		if chosen, unfit := b.Choose(NACHA); len(chosen) != want || len(unfit) > 0 {
			t.Errorf("balanced: %v: %d are chosen, and these left out: %v", isBalanced, len(chosen), unfit)
		}
	}
}

func TestACHFollowsTheFedsDaysInNewYork(t *testing.T) {
	for _, c := range []struct{ name, now, wanted, standard, sameDay string }{
		{"a Sunday holiday closes the Monday", "2027-07-02T14:00:00Z", "", "2027-07-06", "2027-07-02"},
		{"a Saturday holiday leaves the Friday open", "2027-12-23T14:00:00Z", "", "2027-12-24", "2027-12-23"},
		{"so does New Year's Day", "2027-12-30T14:00:00Z", "", "2027-12-31", "2027-12-30"},
		{"the day after Thanksgiving is open", "2027-11-25T14:00:00Z", "", "2027-11-26", ""},
		{"just before the deadline", "2027-03-15T20:44:00Z", "", "2027-03-16", "2027-03-15"},
		{"at the deadline", "2027-03-15T20:45:00Z", "", "2027-03-16", ""},
		{"it is still yesterday in New York", "2027-03-16T02:00:00Z", "", "2027-03-16", ""},
		{"a closed date moves forward", "2027-01-12T14:00:00Z", "2027-01-16", "2027-01-19", "2027-01-12"},
		{"today has one inner batch", "2027-01-12T14:00:00Z", "2027-01-12", "2027-01-12", ""},
	} {
		orZero := func(day string) store.Time {
			if day == "" {
				return 0
			}
			return dayOf(day)
		}
		now, _ := time.Parse(time.RFC3339, c.now)
		times, date := ACHDays(store.TimeOf(now), orZero(c.wanted), nil)
		if date != dayOf(c.standard) || times.SameDay != orZero(c.sameDay) {
			t.Errorf("%s: the days are %v and %v", c.name, date, times.SameDay)
		}
	}
}

func TestTraceNumbersBeginAgainBeforeAFileWouldPassSevenDigits(t *testing.T) {
	sender := payment.Originator{LastTrace: 9_999_990}
	for payouts, want := range map[int]int64{5: 9_999_995, 6: 6} {
		if got := sender.NextFile(&payment.ACHExport{}, payouts).LastTrace; got != want {
			t.Errorf("%d payouts end at %d, want %d", payouts, got, want)
		}
	}
}

func instantBatch() *Batch {
	b := sepaBatch()
	b.Version = 5
	b.Debtor.Number = "NL91ABNA0417164300"
	b.Payouts = b.Payouts[:2]
	b.Payouts[0].Speed, b.Payouts[1].Speed = payment.Instant, payment.Instant
	return b
}

func TestInstantPayoutsHaveAFileOfTheirOwnOnAnyDay(t *testing.T) {
	b := instantBatch()
	holds(t, written(t, Pain001, b), "<SvcLvl><Cd>SEPA</Cd></SvcLvl><LclInstrm><Cd>INST</Cd></LclInstrm>", "<Dt>2026-12-25<")
	holds(t, written(t, CSV, b), ",speed\r\n", ",instant\r\n")
	b.Payouts[1].Speed = payment.Standard
	if chosen, _ := b.Choose(Pain001); len(chosen) != 1 {
		t.Errorf("one file has %d payouts of two speeds", len(chosen))
	}
	if _, unfit := b.Choose(Pacs008); len(unfit) != 1 {
		t.Errorf("pacs.008 leaves out %v", unfit)
	}
}
