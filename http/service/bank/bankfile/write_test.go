package bankfile

import (
	"encoding/xml"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	theirs "github.com/moov-io/fedwire20022/gen/CustomerCreditTransfer/pacs_008_001_08"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

const (
	ours   = "00987654321"
	first  = "0123456789abcdef0123456789abcdef"
	second = "fedcba9876543210fedcba9876543210"
)

func batch() *Batch {
	return &Batch{
		Batch: payment.Batch{
			Tenant: "qash", Number: 7, At: store.TimeOf(time.Date(2026, 3, 2, 22, 0, 0, 5, time.FixedZone("", -5*3600))),
			Debtor: settings.Account{Name: "Qash SAS", Number: ours, BIC: "COLOCOBM"},
		},
		Payouts: []Payout{
			{ID: "pay_" + first, Amount: 1250050, Currency: "COP", Method: payment.ToAccount, To: payment.BankAccount{Number: "00123456789", Owner: "Ana\x00\nMuñoz",
				Savings: true, BankCode: "007", DocumentType: "CC", DocumentNumber: "1020304050"}},
			{ID: "pay_" + second, Amount: 5, Currency: "COP", Method: payment.ToAccount, To: payment.BankAccount{Number: "4711", Owner: "=A & <B>",
				BankName: "@Banco", DocumentType: "NIT", DocumentNumber: "900123456"}},
			{ID: "po_" + first, Amount: 100, Currency: "COP", Method: "bank_transfer", To: payment.BankAccount{Number: "kz86 125K ZT50 0410 0100",
				BIC: "HSBKKZKX", Purpose: "RENT", Note: "May"}},
			{ID: "po_" + second, Amount: 100, Currency: "COP", Method: "card", To: payment.BankAccount{Number: strings.Repeat("9", 200), Owner: strings.Repeat("я", 200)}},
		},
	}
}

func written(t *testing.T, format string, b *Batch) string {
	t.Helper()
	file, err := Write(format, b)
	if err != nil {
		t.Fatal(err)
	}
	return string(file)
}

func TestAnotherReaderUnderstandsOurPacs(t *testing.T) {
	var document theirs.Document
	if err := xml.Unmarshal([]byte(written(t, Pacs008, batch())), &document); err != nil {
		t.Fatal(err)
	}
	head, all := document.FIToFICstmrCdtTrf.GrpHdr, document.FIToFICstmrCdtTrf.CdtTrfTxInf
	ana, firm := all[0], all[1]
	for want, got := range map[string]any{
		"QASH-20260303-7": head.MsgId, "4": head.NbOfTxs, "12502.55": head.TtlIntrBkSttlmAmt.Value,
		first: ana.PmtId.EndToEndId, "12500.5": ana.IntrBkSttlmAmt.Value, ours: ana.DbtrAcct.Id.Othr.Id, "COLOCOBM": *ana.DbtrAgt.FinInstnId.BICFI,
		"Ana Muñoz": *ana.Cdtr.Nm, "00123456789": ana.CdtrAcct.Id.Othr.Id, "SVGS": *ana.CdtrAcct.Tp.Cd,
		"007": ana.CdtrAgt.FinInstnId.ClrSysMmbId.MmbId, "1020304050": ana.Cdtr.Id.PrvtId.Othr[0].Id,
		"0.05": firm.IntrBkSttlmAmt.Value, "=A & <B>": *firm.Cdtr.Nm, "@Banco": *firm.CdtrAgt.FinInstnId.Nm, "900123456": firm.Cdtr.Id.OrgId.Othr[0].Id,
		"HSBKKZKX": *all[2].CdtrAgt.FinInstnId.BICFI, "RENT": *all[2].Purp.Prtry,
		"KZ86125KZT5004100100": *all[2].CdtrAcct.Id.IBAN, strings.Repeat("9", 200): all[3].CdtrAcct.Prxy.Id,
	} {
		if fmt.Sprint(got) != want {
			t.Errorf("got %v, want %s", got, want)
		}
	}
}

func TestTwoCurrenciesHaveNoTotalAndTheLargestAmountIsExact(t *testing.T) {
	b := batch()
	b.Payouts[1].Currency = "USD"
	if text := written(t, Pacs008, b); strings.Contains(text, "Ttl") {
		t.Error(text)
	}
	b.Payouts[1].Amount = ledger.MaxAmount
	if text := written(t, Pacs008, b); !strings.Contains(text, ">90071992547409.91<") {
		t.Error(text)
	}
}

func TestCSVSaysWhatPacsCannot(t *testing.T) {
	for want, change := range map[string]func(*Batch){
		"with a BIC": func(b *Batch) { b.Debtor.BIC = "12345678" },
		"is in USDC": func(b *Batch) { b.Payouts[1].Currency = "USDC" },
		"was erased": func(b *Batch) { b.Payouts[1].To.Number = "" },
	} {
		b := batch()
		change(b)
		if _, err := Write(Pacs008, b); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
		written(t, CSV, b)
	}
}

func TestCSVHasTheWholeDestination(t *testing.T) {
	want := []string{
		"batch,payout_id,amount_minor,currency,method,destination,name,account_type,bank,document_type,document_number",
		"7,pay_" + first + ",1250050,COP,bank_account,00123456789,Ana Muñoz,SVGS,007,CC,1020304050",
		"7,pay_" + second + ",5,COP,bank_account,4711,'=A & <B>,CACC,'@Banco,NIT,900123456",
	}
	if diff := cmp.Diff(want, strings.Split(written(t, CSV, batch()), "\r\n")[:3]); diff != "" {
		t.Error(diff)
	}
}

func TestNoCellIsAFormula(t *testing.T) {
	for name, want := range map[string]string{
		"\t=1+1": "'=1+1", "-2+3": "'-2+3", "+7+cmd|x!A0": "'+7+cmd|x!A0", "Ana;=SUM(A1)": "Ana;'=SUM(A1)", "Ana\r\n=1": "Ana =1",
		"+7 (701) 123-45-67": "+7 (701) 123-45-67", "Ana-María": "Ana-María",
	} {
		if text := written(t, CSV, &Batch{Payouts: []Payout{{To: payment.BankAccount{Owner: name}}}}); !strings.Contains(text, ","+want+",") {
			t.Errorf("%q is written as %q", name, text)
		}
	}
}

func TestStoredDetailsReachTheBankInTheirElectronicForm(t *testing.T) {
	b := batch()
	b.Debtor.BIC = "colocobm"
	b.Payouts[0].To = payment.BankAccount{Number: "IBAN de89\u00a03704 0044 0532 0130 00", BankCode: "cobadeffxxx"}
	b.Payouts[1].To.Number = "DE89370400440532013001"
	for format, wanted := range map[string][]string{
		CSV: {",DE89370400440532013000,NOTPROVIDED,CACC,COBADEFFXXX,"},
		Pacs008: {
			"<IBAN>DE89370400440532013000<", "<BICFI>COBADEFFXXX<", "<BICFI>COLOCOBM<", "<Nm>NOTPROVIDED<",
			"<Id>DE89370400440532013001<", // it is not called an IBAN, for which a bank may refuse the whole file
		},
	} {
		for _, want := range wanted {
			if text := written(t, format, b); !strings.Contains(text, want) {
				t.Errorf("%s lacks %s:\n%s", format, want, text)
			}
		}
	}
}
