package bankfile

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/moov-io/ach"

	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

var (
	ann  = payment.Payer{Name: "Ann Müller-Lüdenscheidt", Birth: "1980-02-01"}
	acme = payment.Payer{Name: "Acme Tools and Dies", Business: true}
)

func TestAnISOFileNamesThePayerAndTheWholeAddress(t *testing.T) {
	address := money.Address{Street: "1 Main St", Postcode: "12207", Town: "Albany", State: "NY", Country: "US"}
	abroad := single(inGermany, "USD", payment.BankAccount{Number: "7700123", BIC: "TESTUS33", Address: address, Payer: ann})
	unaddressed := single(inGermany, "USD", payment.BankAccount{Number: emiratiIBAN, Payer: ann})
	unaddressed.Unaddressed = true
	sepa := single(inGermany, "EUR", payment.BankAccount{Number: frenchIBAN, Payer: ann})
	for format, name := range map[string]string{Pain09: Pain09, Pain03: Pain03, Pacs008: "pacs.008.001.08"} {
		t.Run(name, func(t *testing.T) {
			holds(t, written(t, format, abroad), "<StrtNm>1 Main St</StrtNm><PstCd>12207</PstCd><TwnNm>Albany</TwnNm><CtrySubDvsn>NY</CtrySubDvsn><Ctry>US<")
			var files []string
			for _, b := range []*Batch{abroad, unaddressed, sepa} {
				file := written(t, format, b)
				holds(t, file, "<UltmtDbtr><Nm>Ann Muller-Ludenscheidt</Nm></UltmtDbtr>")
				if terms := SentTerms([]byte(file)); strings.Contains(file, "1980") || terms[0] != TermsOf(b.Payouts[0].Amount, b.Payouts[0].Currency, b.Payouts[0].To.Number) {
					t.Errorf("the file has the payer's birth, or hides its terms: %s", file)
				}
				files = append(files, file)
			}
			schema := schemaOf(t, schemaFolders(), name)
			for _, file := range files {
				if said, err := validate(schema, file); err != nil {
					t.Errorf("%v: %s", err, said)
				}
			}
		})
	}
	holds(t, written(t, CSV, abroad), ",town,country,state,payer\r\n", ",Albany,US,NY,Ann Müller-Lüdenscheidt\r\n")
}

func onBehalfOf(payer payment.Payer, to payment.BankAccount) payment.BankAccount {
	to.Payer = payer
	return to
}

// numbered returns a batch of version 6 under a profile.
func numbered(profile payment.ACHProfile, payouts ...Payout) *Batch {
	b := &Batch{Batch: payment.Batch{Tenant: "shop", Number: 7, Version: 6, Debtor: settings.Account{Name: "Example Inc", Number: "4400123456", BIC: "123456780"}}}
	b.Payouts = payouts
	b.ACH.Profile = profile
	var export payment.ACHExport
	export, b.Date = ACHDays(dayOf("2027-07-02").Add(14*store.Hour), 0, nil)
	b.NumberACH(&payment.Originator{Profile: profile}, &export)
	return b
}

// entriesIn has a library check a file, and returns the entries with their headers.
func entriesIn(t *testing.T, b *Batch) (entries []string) {
	t.Helper()
	file, err := ach.NewReader(strings.NewReader(written(t, NACHA, b))).Read()
	if err == nil {
		err = file.Validate()
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, inner := range file.Batches {
		for _, e := range inner.GetEntries() {
			h := inner.GetHeader()
			fields := []string{e.TraceNumber[13:], h.StandardEntryClassCode, h.CompanyName, h.CompanyEntryDescription, e.IdentificationNumber, e.DiscretionaryData}
			for _, addenda := range e.Addenda05 {
				fields = append(fields, addenda.PaymentRelatedInformation)
			}
			for i := range fields {
				fields[i] = strings.TrimSpace(fields[i])
			}
			entries = append(entries, strings.Join(fields, "|"))
		}
	}
	return entries
}

func usualProfile() payment.ACHProfile { return achBatch(false).ACH.Profile }

func mixedPayouts() []Payout {
	shop, talker := bob(), bob()
	shop.Business = true
	shop.Note = "Invoice 7"
	talker.Note = "REF ABCDEF000000009 " + strings.Repeat("x", 100)
	payouts := []Payout{
		dollars(1, 1, onBehalfOf(acme, bob())), dollars(2, 2, onBehalfOf(ann, talker)), dollars(3, 4, onBehalfOf(ann, shop)), dollars(4, 8, bob()),
		dollars(5, 16, onBehalfOf(acme, shop)), dollars(6, 32, onBehalfOf(acme, bob())), dollars(7, 64, onBehalfOf(ann, bob())),
	}
	payouts[6].Speed = payment.SameDay
	return payouts
}

func TestANACHAFileNamesThePayerAndItsTraceNumbersAscend(t *testing.T) {
	profile := usualProfile()
	profile.Balanced = true
	want := []string{
		"01|WEB|EXAMPLE INC|P2P|ANN MULLER-LUDE|S|REF ABCDEF000000007",
		"02|WEB|EXAMPLE INC|P2P|OFFSET|S",
		"03|PPD|EXAMPLE INC|PAYOUT|ABCDEF000000004|",
		"04|PPD|EXAMPLE INC|PAYOUT|OFFSET|",
		"05|CCD|EXAMPLE INC|PAYOUT|ABCDEF000000003||FROM ANN MULLER-LUDENSCHEID: INVOICE 7",
		"06|CCD|EXAMPLE INC|PAYOUT|OFFSET|",
		"07|WEB|EXAMPLE INC|P2P|ANN MULLER-LUDE|S|REF ABCDEF000000009 " + strings.Repeat("X", 40) + " REF ABCDEF000000002",
		"08|WEB|EXAMPLE INC|P2P|OFFSET|S",
		"09|PPD|ACME TOOLS AND D|PAYOUT|ABCDEF000000001|",
		"10|PPD|ACME TOOLS AND D|PAYOUT|ABCDEF000000006|",
		"11|PPD|ACME TOOLS AND D|PAYOUT|OFFSET|",
		"12|CCD|ACME TOOLS AND D|PAYOUT|ABCDEF000000005||INVOICE 7",
		"13|CCD|ACME TOOLS AND D|PAYOUT|OFFSET|",
	}
	if diff := cmp.Diff(want, entriesIn(t, numbered(profile, mixedPayouts()...))); diff != "" {
		t.Error(diff)
	}
}

func TestABalancedBatchOfVersion5KeepsItsTraceNumbers(t *testing.T) {
	var traces []string
	for _, entry := range entriesIn(t, achBatch(true)) {
		traces = append(traces, entry[:2])
	}
	if got := strings.Join(traces, " "); got != "14 15 11 13 16 12 17" {
		t.Errorf("the trace numbers end in %s", got)
	}
}

func TestAPayersNameGivesWayToTheBankAndConfusesNoReader(t *testing.T) {
	for _, c := range []struct {
		prescribed string
		payer      payment.Payer
		want       string
	}{
		{"EXAMPLE", acme, "01|PPD|EXAMPLE|PAYOUT|ABCDEF000000001||FROM ACME TOOLS AND DIES"},
		{"EXAMPLE", ann, "01|WEB|EXAMPLE|P2P|ANN MULLER-LUDE|S|REF ABCDEF000000001"},
		{"", payment.Payer{Name: "abcdef000000002"}, "01|WEB|EXAMPLE INC|P2P|ABCDEF00000000|S|REF ABCDEF000000001"},
		{"", payment.Payer{Name: "abcdef000000002", Business: true}, "01|PPD|ABCDEF00000000|PAYOUT|ABCDEF000000001|"},
		{"", payment.Payer{Name: "IatCor", Business: true}, "01|PPD|EXAMPLE INC|PAYOUT|ABCDEF000000001||FROM IATCOR"},
		{"", payment.Payer{Name: "0000 0000 0000 00 Ltd", Business: true}, "01|PPD|EXAMPLE INC|PAYOUT|ABCDEF000000001||FROM 0000 0000 0000 00 LTD"},
	} {
		profile := usualProfile()
		profile.CompanyName = c.prescribed
		if got := entriesIn(t, numbered(profile, dollars(1, 1, onBehalfOf(c.payer, bob())))); got[0] != c.want {
			t.Errorf("%q is written as %q", c.payer.Name, got)
		}
	}
}

func TestASentFileWithPayersTellsItsPayoutsAndTheSumsOfItsInnerBatches(t *testing.T) {
	b := numbered(usualProfile(), mixedPayouts()...)
	sent, err := ReadSent("shop", []byte(written(t, NACHA, b)))
	if err != nil || len(sent.Payouts) != len(b.Payouts) {
		t.Fatalf("%d payouts are read: %v", len(sent.Payouts), err)
	}
	for _, p := range b.Payouts {
		if at := slices.Index(sent.Payouts, p.ID[3:18]); at < 0 || sent.Entries[at] != p.ACH {
			t.Errorf("%s with %+v is not among %+v", p.ID, p.ACH, sent)
		}
	}
	var sums []int64
	for _, sum := range sent.ACH.Sums {
		sums = append(sums, int64(sum.Amount))
	}
	if diff := cmp.Diff([]int64{64, 8, 4, 2, 33, 16}, sums); diff != "" {
		t.Error(diff)
	}
}

func TestFurtherPayersWaitForTheNextFile(t *testing.T) {
	b := numbered(usualProfile())
	for i := range payment.MaxACHPayers + 1 {
		b.Payouts = append(b.Payouts, dollars(i, 1, onBehalfOf(payment.Payer{Name: fmt.Sprint("Shop ", i), Business: true}, bob())))
	}
	b.Payouts = append(b.Payouts, dollars(1000, 1, b.Payouts[0].To), dollars(1001, 1, onBehalfOf(ann, bob())), dollars(1002, 1, bob()))
	chosen, unfit := b.Choose(NACHA)
	if len(chosen) != len(b.Payouts)-1 || len(unfit) > 0 || chosen[payment.MaxACHPayers].ID != dollars(1000, 1, bob()).ID {
		t.Fatalf("%d are chosen, and these left out: %v", len(chosen), unfit)
	}
	if got := len(entriesIn(t, numbered(usualProfile(), chosen...))); got != len(chosen) {
		t.Errorf("the file has %d entries", got)
	}
}

func TestAddendaHaveNoSeparatorsUnlessTheBatchIsOlder(t *testing.T) {
	shop := bob()
	shop.Business = true
	shop.Note = `RMR*IV*7\`
	for version, want := range map[uint32]string{6: `FROM NANDU LI *~\: RMR*IV*7\`, 7: "FROM NANDU LI ...: RMR.IV.7."} {
		b := numbered(usualProfile(), dollars(1, 1, onBehalfOf(payment.Payer{Name: `Nandu Li *~\`}, shop)))
		b.Version = version
		if got := entriesIn(t, b)[0]; !strings.HasSuffix(got, "|"+want) {
			t.Errorf("a batch of version %d has the entry %s, want the addenda %s", version, got, want)
		}
	}
}
