package bankfile

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

const germanIBAN = "DE89370400440532013000"

func dayOf(text string) store.Time {
	day, _ := time.Parse(time.DateOnly, text)
	return store.TimeOf(day)
}

func euros(n int, to payment.BankAccount) Payout {
	return Payout{ID: fmt.Sprintf("pay_%032x", n), Amount: 1050, Currency: "EUR", Method: payment.ToAccount, To: to}
}

// sepaBatch is made on Christmas Day, a Friday.
func sepaBatch() *Batch {
	return &Batch{
		Batch: payment.Batch{Tenant: "vaultspay", Number: 1798272000, At: dayOf("2026-12-25").Add(store.Hour), Version: 2,
			Debtor: settings.Account{Name: "Müller & Söhne", Number: "GB29NWBK60161331926819", BIC: "nwbkgb2l"}},
		Payouts: []Payout{
			euros(1, payment.BankAccount{Number: "de89 3704 0044 0532 0130 00", Owner: "Łukasz <Әли>", BankCode: "cobadeff", Note: "Rent_May 5€", Purpose: "RENT"}),
			euros(2, payment.BankAccount{Number: germanIBAN, Owner: strings.Repeat("Long ", 20), BankCode: "37040044", BankName: "Bank", Note: "rf18 5390 0754 7034"}),
			euros(3, payment.BankAccount{Number: germanIBAN, BIC: "12ABDEFF", DocumentNumber: "1", Note: strings.Repeat("x", 140)}),
			euros(4, payment.BankAccount{Number: germanIBAN, Owner: "Eva"}),
		},
	}
}

// nationalBatch has pesos for accounts that are no IBANs.
func nationalBatch() *Batch {
	b := batch()
	b.Version, b.Payouts = 2, b.Payouts[:3]
	b.Payouts[0].To.Note, b.Payouts[1].To.BIC = strings.Repeat("ñ", 150), "12ABCOBB"
	return b
}

var betweenTags = regexp.MustCompile(`>\s+<`)

func holds(t *testing.T, file string, wanted ...string) {
	t.Helper()
	file = betweenTags.ReplaceAllString(file, "><")
	for _, want := range wanted {
		if !strings.Contains(file, want) {
			t.Errorf("there is no %s in %s", want, file)
		}
	}
}

func TestEurosBetweenIBANsFollowTheRulesOfSEPA(t *testing.T) {
	holds(t, written(t, Pain001, sepaBatch()),
		"xsd:pain.001.001.09", "<MsgId>VAULTSPA-20261225-1798272000<", "<PmtInfId>VAULTSPA-20261225-1798272000<", "<NbOfTxs>4</NbOfTxs><CtrlSum>42.00<",
		"<SvcLvl><Cd>SEPA<", "<ChrgBr>SLEV<", "<ReqdExctnDt><Dt>2026-12-28<", "<Dbtr><Nm>Muller + Sohne<", "<BICFI>NWBKGB2L<",
		"<BICFI>COBADEFF</BICFI></FinInstnId></CdtrAgt><Cdtr><Nm>Lukasz .ali.</Nm></Cdtr><CdtrAcct><Id><IBAN>"+germanIBAN+"</IBAN></Id></CdtrAcct><RmtInf><Ustrd>Rent-May 5EUR<",
		"</Amt><Cdtr><Nm>"+strings.Repeat("Long ", 13)+"Long<", "<RmtInf><Strd><CdtrRefInf><Tp><CdOrPrtry><Cd>SCOR</Cd></CdOrPrtry></Tp><Ref>RF18539007547034<",
		"<Nm>NOTPROVIDED<", "<Ustrd>"+strings.Repeat("x", 140)+"<", "</CdtrAcct></CdtTrfTxInf></PmtInf>")
	holds(t, written(t, Pain03, sepaBatch()), "xsd:pain.001.001.03", "<ReqdExctnDt>2026-12-28<", "<BIC>COBADEFF<")
}

func TestOtherTransfersKeepTheirLettersAndTheirBanks(t *testing.T) {
	file := written(t, Pain09, nationalBatch())
	holds(t, file, "<Nm>Ana Muñoz<", "<MmbId>007<", "<Cd>SVGS<", "<Id>1020304050<", "<ChrgBr>DEBT<", "<Prtry>RENT<",
		"<Ustrd>"+strings.Repeat("ñ", 140)+"</Ustrd><Ustrd>"+strings.Repeat("ñ", 10)+"<")
	if strings.Contains(file, "SEPA") {
		t.Error(file)
	}
}

func TestPainFollowsThePublishedSchemas(t *testing.T) {
	const germanSubset = "pain.001.003.03" // of version 03, which has the rules of SEPA
	cards := nationalBatch()
	cards.Debtor.BIC, cards.Payouts = "12345678", []Payout{{ID: "po_1", Amount: 5, Currency: "KZT", Method: "kaspi", To: payment.BankAccount{Number: "+7 701 1234567"}}}
	of := func(format string) []string {
		return []string{written(t, format, sepaBatch()), written(t, format, nationalBatch()), written(t, format, cards), written(t, format, instantBatch())}
	}
	folders := schemaFolders()
	for name, files := range map[string][]string{
		Pain09: of(Pain09), Pain03: of(Pain03), germanSubset: {strings.Replace(written(t, Pain03, sepaBatch()), Pain03, germanSubset, 1)},
	} {
		t.Run(name, func(t *testing.T) {
			schema := schemaOf(t, folders, name)
			for _, file := range files {
				if said, err := validate(schema, file); err != nil {
					t.Errorf("%v: %s", err, said)
				}
			}
			if _, err := validate(schema, strings.Replace(files[0], ">SLEV<", ">NONE<", 1)); err == nil {
				t.Error("the schema takes anything")
			}
		})
	}
}

func TestABatchHasOneCurrencyAndOneKindAndNoUnfitPayoutHoldsItUp(t *testing.T) {
	to := func(n int, currency, method, number string) Payout {
		p := euros(n, payment.BankAccount{Number: number})
		p.ID, p.Currency, p.Method = fmt.Sprint(n), currency, method
		return p
	}
	b := sepaBatch()
	b.Payouts = []Payout{
		to(1, "USDC", payment.ToAccount, "4711"), to(2, "EUR", "bank_transfer", "DE89370400440532013001"), to(3, "EUR", "bank_transfer", "my account at the bank"),
		to(4, "EUR", "card", ""), to(5, "EUR", "card", strings.Repeat("9", 35)), to(6, "EUR", payment.ToAccount, germanIBAN),
		to(7, "EUR", "bank_transfer", germanIBAN), to(8, "USD", "bank_transfer", germanIBAN), to(9, "EUR", "bank_transfer", "KZ86125KZT5004100100"),
		to(10, "EUR", "card", "4400430123456789"), to(11, "EUR", "kaspi", "+77011234567"), to(12, "EUR", payment.ToAccount, "4711"), to(13, "EUR", payment.ToAccount, germanIBAN),
	}
	b.Payouts[5].To.Note = strings.Repeat("щ", 50)
	_, unfit := b.Choose(Pain001)
	for i, cause := range []string{"1 is in USDC", "2 has a destination that is an IBAN whose check", "3 has a destination that is not an account number", "4 has no destination account any more", "5 has a destination that is not an account number", "6 has a reference of more"} {
		if len(unfit) != 6 || !strings.Contains(unfit[i].String(), cause) {
			t.Fatalf("%v lacks %s", unfit, cause)
		}
	}
	b.Payouts = b.Payouts[6:]
	if _, err := Write(Pain001, b); err == nil || !strings.Contains(err.Error(), "one currency and one kind") {
		t.Errorf("a mixed batch: %v", err)
	}
	var got []string
	for rest := b.Payouts; len(rest) > 0; {
		chosen, _ := (&Batch{Batch: b.Batch, Payouts: rest}).Choose(Pain001)
		ids := " "
		for _, p := range chosen {
			ids += p.ID + " "
		}
		got, rest = append(got, ids), slices.DeleteFunc(rest, func(p Payout) bool { return strings.Contains(ids, " "+p.ID+" ") })
	}
	if diff := cmp.Diff([]string{" 7 13 ", " 8 ", " 9 12 ", " 10 ", " 11 "}, got); diff != "" {
		t.Error(diff)
	}
}

func TestTheDayOfExecutionIsABusinessDay(t *testing.T) {
	for from, want := range map[string]string{ // in euros, then in another currency
		"2026-03-02": "2026-03-02 2026-03-02", "2026-03-07": "2026-03-09 2026-03-09", "2026-05-01": "2026-05-04 2026-05-01",
		"2025-12-25": "2025-12-29 2025-12-25", "2027-01-01": "2027-01-04 2027-01-01",
		"2026-04-03": "2026-04-07 2026-04-03", "2027-03-26": "2027-03-30 2027-03-26", "2038-04-23": "2038-04-27 2038-04-23", "2049-04-16": "2049-04-20 2049-04-16",
	} {
		in := func(currency string) string {
			return BusinessDay(dayOf(from).Add(23*store.Hour), []Payout{{Currency: currency}}).Std().Format(time.DateOnly)
		}
		if got := in("EUR") + " " + in("KZT"); got != want {
			t.Errorf("from %s it is %s, want %s", from, got, want)
		}
	}
}

func TestTheReferenceArrivesWholeButABatchOfVersion1KeepsItsBytes(t *testing.T) {
	b := sepaBatch()
	b.Date = dayOf("2027-01-05")
	long, short := strings.Repeat("x", 140), b.Payouts[0].digits()+" Rent_May 5€<"
	holds(t, written(t, Pacs008, b), "<Ustrd>"+long+"<", short, "<IntrBkSttlmDt>2027-01-05<")
	holds(t, written(t, CSV, b), "document_number,reference\r\n", ","+long+"\r\n")
	b.Version, b.Date = 0, 0
	holds(t, written(t, Pacs008, b), b.Payouts[2].digits()+" "+long[:107]+"<", short, "<IntrBkSttlmDt>2026-12-25<")
	holds(t, written(t, CSV, b), "document_number\r\n", ",,1\r\n")
}

func TestAFileThatWasSentNamesItsBatchAndItsPayoutsAndNothingThatACustomerWrote(t *testing.T) {
	b := sepaBatch()
	b.Payouts = b.Payouts[:2]
	b.Payouts[0].To.Note = fmt.Sprintf("\n1798272000,pay_%032x,<EndToEndId>%032[1]x<", 9)
	for _, format := range []string{CSV, Pacs008, Pain09, Pain03} {
		want := payment.Sent{Number: b.Number, Payouts: []string{b.Payouts[0].digits(), b.Payouts[1].digits()}}
		if format != CSV {
			want.Message = MessageID(b.Batch)
		}
		got, err := ReadSent("vaultspay", []byte(written(t, format, b)))
		if diff := cmp.Diff(want, got); diff != "" || err != nil {
			t.Errorf("%s: %v %s", format, err, diff)
		}
	}
	whole, rows := written(t, Pain09, b), written(t, CSV, b)
	for cause, file := range map[string]string{
		"not that of a batch of vaultspay": written(t, Pacs008, batch()), "is incomplete": whole[:strings.LastIndex(whole, "<EndToEndId>")],
		"names no payout": "reference,amount_minor\n", "the same batch number": strings.Replace(rows, "\r\n1798272000", "\r\n1.79827E+09", 1),
		"32 MiB": strings.Repeat(" ", MaxSentBytes+1),
	} {
		if _, err := ReadSent("vaultspay", []byte(file)); err == nil || !strings.Contains(err.Error(), cause) {
			t.Errorf("got %v, want %s", err, cause)
		}
	}
}

func TestTheTermsOfPayoutsAreFoundInTheirFile(t *testing.T) {
	b := sepaBatch()
	b.Payouts = b.Payouts[:2]
	b.Payouts[0].To.Note = `<Amt Ccy="EUR">9.99<CdtrAcct><Id><IBAN>X<`
	var want []Terms
	for _, p := range b.Payouts {
		want = append(want, TermsOf(p.Amount, p.Currency, p.To.Electronic().Number))
	}
	for _, format := range []string{Pacs008, Pain09, Pain03} {
		got := SentTerms([]byte(written(t, format, b)))
		if !slices.Equal(got, want) {
			t.Errorf("%s has %q, want %q", format, got, want)
		}
	}
}

func FuzzReadSent(f *testing.F) {
	for _, format := range []string{CSV, Pain09} {
		file, _ := Write(format, sepaBatch())
		f.Add(file)
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		sent, err := ReadSent("vaultspay", file)
		if err == nil && (sent.Number == 0 || sent.Number >= 1e12 || slices.ContainsFunc(sent.Payouts, func(digits string) bool { return len(digits) != 32 })) {
			t.Errorf("%+v", sent)
		}
		terms := SentTerms(file)
		if err == nil && terms != nil && len(terms) != len(sent.Payouts) {
			t.Errorf("%d payouts have %d terms", len(sent.Payouts), len(terms))
		}
	})
}
