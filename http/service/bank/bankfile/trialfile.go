package bankfile

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"

	"github.com/moov-io/ach"

	"coffer/fsm/money"
	"coffer/fsm/payment"
)

const (
	// trialMark stands in a trial file where a real file has the id of a payout.
	trialMark = "TRIAL"
	// trialReference is the reference code of a trial NACHA file. That of a real file never has a space, while TRIAL alone is
	// that of a ledger named trial.
	trialReference = "TRIAL 0"
)

// trialMessage is the MsgId of a trial pain.001. It lacks the day and the number by which a text names a batch.
var trialMessage = regexp.MustCompile(`^.{1,8}-` + trialMark + `-\d{14}$`)

var errTrialFile = errors.New("is a trial file, which has no payouts: leave it out, and give --none-sent if the bank has had no other file")

// WriteTrialNACHA returns a file with the headers of a batch without payouts, for the bank's test. Its only entry is a
// prenote to the sender's own account, so no money moves if the bank executes it. That also makes it balanced without an
// offset. The sequence in its trace number is zero, and real sequences begin at 1.
func WriteTrialNACHA(b *Batch) ([]byte, error) {
	if err := b.CheckFormat(NACHA); err != nil {
		return nil, err
	}
	own := payment.BankAccount{Number: b.Debtor.Number, BankCode: b.ACH.Profile.Routing, Owner: b.Debtor.Name}
	if len(ACHAccount(own.Number)) > payment.MaxACHAccount {
		return nil, fmt.Errorf("a trial file names your own account, whose number is longer than the %d characters that NACHA allows", payment.MaxACHAccount)
	}
	inner, err := ach.NewBatch(b.innerHeader(payment.ACHGroup{}))
	if err != nil {
		return nil, err
	}
	inner.AddEntry(newEntry(ach.CheckingPrenoteCredit, own, 0, trialMark, b.ACH.Profile.Trace(0)))
	if err := inner.Create(); err != nil {
		return nil, withoutValues(err)
	}
	header := b.achHeader()
	header.ReferenceCode = trialReference
	file := newACHFile(header)
	file.AddBatch(inner)
	return encodeACHFile(file)
}

// WriteTrialPain returns a pain.001 with the headers of a batch without payouts, for the bank's test. The format needs a
// transfer above zero, so the file pays one minor unit from the sender's account to that same account. If the currency is
// empty, it is euros in the SEPA area and dollars in the US.
func WriteTrialPain(format string, b *Batch, currency string) ([]byte, error) {
	if b.Debtor.Number == "" {
		return nil, errNoDebtor
	}
	stamp := trialMark + "-" + b.At.Std().Format("20060102150405")
	own := Payout{ID: stamp, Amount: 1, Method: payment.ToAccount, To: payment.BankAccount{
		Number: b.Debtor.Number, Owner: b.Debtor.Name, BIC: bicOf(b.Debtor.BIC), Address: b.Debtor.Address, Note: "Trial file",
	}}
	if own.To.BIC == "" {
		own.To.BankCode = b.Debtor.BIC
	}
	own.Currency = cmp.Or(currency, b.usualCurrency(&own))
	route := own.routeFrom(b.Debtor)
	switch {
	case currency != "" && !money.Known(currency):
		return nil, fmt.Errorf("%q is not the code of a currency: give that of your bank account, such as EUR", currency)
	case !money.Known(own.Currency):
		return nil, errors.New("a trial file needs the currency of your bank account: give its code with --currency")
	case route.needsPayeeAddress() && b.Debtor.Address.Check() != nil:
		return nil, errors.New("a trial file for this account and currency needs the address of the account holder: set " + payment.AddressSetting(b.Tenant))
	}
	trial := *b
	trial.Message = messagePrefix(b.Tenant) + stamp
	trial.Payouts = []Payout{own}
	return Write(format, &trial)
}

// usualCurrency returns the currency in which the batch's bank account most likely pays, or "" if nothing tells.
func (b *Batch) usualCurrency(own *Payout) string {
	iban, isIBAN := money.ParseIBAN(b.Debtor.Number)
	switch {
	case isIBAN && iban.InSEPA():
		return "EUR"
	case own.routeFrom(b.Debtor).from == unitedStates:
		return "USD"
	}
	return ""
}
