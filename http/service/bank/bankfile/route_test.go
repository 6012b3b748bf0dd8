package bankfile

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	"coffer/fsm/identity"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
)

const (
	frenchIBAN  = "FR1420041010050500013M02606"
	britishIBAN = "GB29NWBK60161331926819"
	emiratiIBAN = "AE070331234567890123456"
	swissIBAN   = "CH9300762011623852957"
	qrIBAN      = "CH4431999123000889012"
	qrReference = "21 00000 00003 13947 14300 09017"
)

var (
	inGermany     = settings.Account{Name: "Müller GmbH", Number: germanIBAN, BIC: "COBADEFF", Address: money.Address{Town: "Köln", Country: "DE"}}
	inSwitzerland = settings.Account{Name: "Müller AG", Number: swissIBAN, BIC: "UBSWCHZH", Address: money.Address{Town: "Zürich", Country: "CH"}}
	inColombia    = settings.Account{Name: "Qash SAS", Number: ours, BIC: "COLOCOBM"}
	home          = money.Address{Street: "Große Straße", Building: "4a", Postcode: "1000", Town: "Алматы", Country: "KZ"}
)

// single is a batch of version 3 with one payout to Eva.
func single(from settings.Account, currency string, to payment.BankAccount) *Batch {
	if to.Owner == "" {
		to.Owner = "Eva"
	}
	p := euros(1, to)
	p.Currency = currency
	return &Batch{Batch: payment.Batch{Tenant: identity.VirtuOZ, Number: 1, At: dayOf("2027-01-04"), Version: 3, Debtor: from}, Payouts: []Payout{p}}
}

func byMethod(method string, b *Batch) *Batch {
	b.Payouts[0].Method = method
	return b
}

func withoutAddress(a settings.Account) settings.Account {
	a.Address = money.Address{}
	return a
}

// fitPayouts say what a pain.001.001.09 has and lacks, by the name of the rule.
var fitPayouts = map[string]struct {
	batch      *Batch
	has, lacks []string
}{
	"a payout abroad has both structured addresses in Latin letters": {
		single(inGermany, "USD", payment.BankAccount{Number: emiratiIBAN, Address: home}),
		[]string{"<InitgPty><Nm>Muller GmbH</Nm></InitgPty>", "<Dbtr><Nm>Muller GmbH</Nm><PstlAdr><TwnNm>Koln</TwnNm><Ctry>DE<", "<ChrgBr>DEBT<",
			"<Nm>Eva</Nm><PstlAdr><StrtNm>Grosse Strasse</StrtNm><BldgNb>4a</BldgNb><PstCd>1000</PstCd><TwnNm>Almaty</TwnNm><Ctry>KZ<"}, nil,
	},
	"dollars within the US go by ACH, from a routing number": {
		withinTheUS(), []string{"<SvcLvl><Cd>NURG<", "<DbtrAgt><FinInstnId><ClrSysMmbId><ClrSysId><Cd>USABA</Cd></ClrSysId><MmbId>123456780<"}, nil,
	},
	"charges are shared within the EEA in any currency": {
		single(inGermany, "USD", payment.BankAccount{Number: frenchIBAN, Address: home}), []string{"<ChrgBr>SHAR<"}, []string{"SEPA"},
	},
	"SEPA within the EEA has no address": {
		single(inGermany, "EUR", payment.BankAccount{Number: frenchIBAN, Address: home}), []string{"<Cd>SEPA<", "<ChrgBr>SLEV<"}, []string{"PstlAdr"},
	},
	"SEPA out of the EEA has both addresses": {
		single(inGermany, "EUR", payment.BankAccount{Number: britishIBAN, Address: home}), []string{"<Cd>SEPA<", "<TwnNm>Koln<", "<TwnNm>Almaty<"}, nil,
	},
	"a bank code names its clearing system": {
		byMethod("bank_transfer", single(inGermany, "USD", payment.BankAccount{Number: "123456789", BankCode: "0210-00021", Country: "US", Address: home})),
		[]string{"<ClrSysMmbId><ClrSysId><Cd>USABA</Cd></ClrSysId><MmbId>021000021<"}, []string{"SchmeNm"},
	},
	"a domestic payout needs no address and keeps its letters": {
		single(inColombia, "COP", payment.BankAccount{Number: "4711", BankCode: "007", Owner: "Muñoz", DocumentType: "CC", DocumentNumber: "1020"}),
		[]string{"<ClrSysId><Prtry>CO</Prtry></ClrSysId><MmbId>007<", "<Nm>Muñoz<", "<Cd>CACC<", "<Id>1020<"}, []string{"PstlAdr"},
	},
	"a card needs no bank": {
		byMethod("card", single(inGermany, "KZT", payment.BankAccount{Number: "4400430123456789"})), []string{"<Prtry>card<"}, []string{"CdtrAgt"},
	},
	"a Swiss file has Swiss characters and neither a type nor a purpose": {
		single(withoutAddress(inSwitzerland), "CHF", payment.BankAccount{Number: swissIBAN, Owner: "Zoë Пример", Purpose: "RENT", BankCode: "762", Note: "5 € ★", Address: home}),
		[]string{"<Nm>Müller AG<", "<Nm>Zoë Primer<", "<StrtNm>Große Straße<", "<Ustrd>5 €<"}, []string{"<Tp>", "Purp", "CdtrAgt", "★"},
	},
	"a Swiss file names a foreign bank by its BIC alone": {
		byMethod("bank_transfer", single(inSwitzerland, "USD", payment.BankAccount{Number: "123456789", BIC: "CHASUS33", BankCode: "021000021", Address: home})),
		[]string{"<CdtrAgt><FinInstnId><BICFI>CHASUS33</BICFI></FinInstnId>"}, []string{"SchmeNm"},
	},
	"a Swiss bank without a BIC is named by the code in the IBAN": {
		single(settings.Account{Name: "AG", Number: swissIBAN, BIC: "00000762", Address: home}, "EUR", payment.BankAccount{Number: germanIBAN, Address: home}),
		[]string{"<Cd>SEPA<", "<Cd>CHBCC</Cd></ClrSysId><MmbId>00762<"}, []string{notProvided},
	},
	"a QR-IBAN gets its QR reference, and not by SEPA": {
		single(inSwitzerland, "EUR", payment.BankAccount{Number: qrIBAN, Note: qrReference, Address: home}),
		[]string{"<CdOrPrtry><Prtry>QRR</Prtry></CdOrPrtry></Tp><Ref>210000000003139471430009017<"}, []string{"SEPA", "Ustrd"},
	},
}

func TestAPayoutIsWrittenByTheRulesOfItsRoute(t *testing.T) {
	for rule, c := range fitPayouts {
		t.Run(rule, func(t *testing.T) {
			file := written(t, Pain001, c.batch)
			holds(t, file, c.has...)
			for _, text := range c.lacks {
				if strings.Contains(file, text) {
					t.Errorf("there is %s in %s", text, file)
				}
			}
		})
	}
}

func TestEveryRouteFollowsThePublishedSchemas(t *testing.T) {
	folders := schemaFolders()
	for format, name := range map[string]string{Pain09: Pain09, Pain03: Pain03, Pacs008: "pacs.008.001.08"} {
		t.Run(name, func(t *testing.T) {
			schema := schemaOf(t, folders, name)
			for rule, c := range fitPayouts {
				lacksBIC := format == Pacs008 && money.IsRoutingNumber(c.batch.Debtor.BIC)
				if lacksBIC || format != Pain09 && strings.HasPrefix(c.batch.Debtor.Number, "CH") {
					continue
				}
				if said, err := validate(schema, written(t, format, c.batch)); err != nil {
					t.Errorf("%s: %v: %s", rule, err, said)
				}
			}
		})
	}
}

func TestAPayoutThatABankWouldRefuseIsLeftOutWithItsCause(t *testing.T) {
	type to = payment.BankAccount
	for _, c := range []struct {
		batch *Batch
		cause string
	}{
		{single(inGermany, "USD", to{Number: emiratiIBAN}), "lacks the payee's address"},
		{single(inGermany, "USD", to{Number: germanIBAN}), "lacks the payee's address"},
		{single(inGermany, "EUR", to{Number: britishIBAN}), "lacks the payee's address"},
		{single(inSwitzerland, "CHF", to{Number: swissIBAN}), "lacks the payee's address"},
		{single(inGermany, "USD", to{Number: emiratiIBAN, Owner: " ", Address: home}), "lacks the payee's name"},
		{single(withoutAddress(inGermany), "EUR", to{Number: swissIBAN, Address: home}), "set VIRTUOZ_HOLDER_ADDRESS"},
		{single(inColombia, "COP", to{Number: "4711"}), "neither a BIC nor a code"},
		{single(inGermany, "COP", to{Number: "4711", BankCode: "007", Country: "CO", Address: home}), "no BIC of its bank"},
		{single(inSwitzerland, "CHF", to{Number: "4711", BIC: "UBSWCHZH", Address: home}), "has no IBAN"},
		{byMethod("card", single(inSwitzerland, "CHF", to{Number: "4400430123456789"})), "does not go to a bank account"},
		{single(inSwitzerland, "CHF", to{Number: qrIBAN, Note: "Rent", Address: home}), "is not a QR reference"},
		{single(inSwitzerland, "CHF", to{Number: qrIBAN, Note: "210000000003139471430009018", Address: home}), "is not a QR reference"},
		{single(inSwitzerland, "USD", to{Number: qrIBAN, Note: qrReference, Address: home}), "accepts only CHF and EUR"},
		{single(inGermany, "EUR", to{Number: qrIBAN, Note: qrReference, Address: home}), "from a bank in Switzerland"},
		{single(inSwitzerland, "CHF", to{Number: swissIBAN, Note: strings.Repeat("щ", 50), Address: home}), "more than 140 characters"},
	} {
		chosen, unfit := c.batch.Choose(Pain001)
		if len(chosen) != 0 || len(unfit) != 1 || !strings.Contains(unfit[0].Reason, c.cause) {
			t.Errorf("%+v: got %v, want %s", c.batch.Payouts[0], unfit, c.cause)
		}
	}
}

func TestNeitherAnUnfitPayoutNorOtherChargesGetIntoAFile(t *testing.T) {
	b := single(inGermany, "USD", payment.BankAccount{Number: emiratiIBAN})
	for i, number := range []string{frenchIBAN, emiratiIBAN, germanIBAN} {
		p := euros(i+2, payment.BankAccount{Number: number, Owner: "Eva", Address: home})
		p.Currency = "USD"
		b.Payouts = append(b.Payouts, p)
	}
	for format, want := range map[string]string{Pain001: "24 1", Pacs008: "234 1", CSV: "1234 0"} {
		chosen, unfit := b.Choose(format)
		got := ""
		for _, p := range chosen {
			got += p.ID[len(p.ID)-1:]
		}
		if got += fmt.Sprint(" ", len(unfit)); got != want {
			t.Errorf("%s: got %s, want %s", format, got, want)
		}
	}
}

func TestPacsAndCSVCarryTheAddressToo(t *testing.T) {
	b := single(inGermany, "USD", payment.BankAccount{Number: frenchIBAN, Address: home})
	holds(t, written(t, Pacs008, b), "<ChrgBr>SHAR<", "<TwnNm>Koln<", "<TwnNm>Almaty<")
	holds(t, written(t, CSV, b), ",reference,street,building,postcode,town,country\r\n", ",Große Straße,4a,1000,Алматы,KZ\r\n")
}

func TestASwissBankGetsNoFileOfVersion03(t *testing.T) {
	_, err := Write(Pain03, single(inSwitzerland, "CHF", payment.BankAccount{Number: swissIBAN, Address: home}))
	if err == nil || !strings.Contains(err.Error(), "takes pain.001.001.09") {
		t.Errorf("got %v", err)
	}
}

func TestABatchOfVersion2KeepsItsBytes(t *testing.T) {
	// These begin the hashes of what release 55a99afe writes for the same batches.
	for format, want := range map[string]string{CSV: "6e50964e9e12f2e3", Pacs008: "60520dfe41560710", Pain09: "5261ebbb52d80ae3", Pain03: "7564568a539c866f"} {
		files := written(t, format, sepaBatch()) + written(t, format, nationalBatch())
		if got := fmt.Sprintf("%.8x", sha256.Sum256([]byte(files))); got != want {
			t.Errorf("%s has changed:\n%s", format, files)
		}
	}
}

func withinTheUS() *Batch {
	from, _ := settings.ParseLedgerAccount("Example Inc;0012345678;123456780")
	b := single(from, "USD", payment.BankAccount{Number: "123456789", BankCode: "0210-00021"})
	b.Version = 5
	return b
}

func TestARoutingNumberHasNineDigitsAndAChecksum(t *testing.T) {
	for code, isWrong := range map[string]bool{"0210-00021": false, "123456789": true, "12345678": true, "000000000": true, "ABC": true} {
		b := withinTheUS()
		b.Payouts[0].To.BankCode = code
		_, err := settings.ParseLedgerAccount("Example Inc;0012345678;" + code)
		if b.HasWrongRoutingNumber(&b.Payouts[0]) != isWrong || len(code) == 9 && err == nil {
			t.Errorf("%s is wrong: %t, and as the holder's: %v", code, !isWrong, err)
		}
	}
}
