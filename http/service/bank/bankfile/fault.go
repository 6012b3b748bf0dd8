package bankfile

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
)

// painFault says why a payout cannot go into the batch's pain.001. It is empty if the payout can.
func (b *Batch) painFault(p *Payout) string {
	reason := p.fault(b.Debtor)
	if reason != "" || !b.routed() {
		return reason
	}
	r := p.routeFrom(b.Debtor)
	_, isIBAN, _ := money.ReadAccount(p.To.Number)
	_, hasQRReference := readQRReference(p.To.Note)
	isSwissDomestic := r.withinSwitzerland() && !r.abroad
	needsLatinLetters := r.abroad || isSwiss(r.from)
	switch {
	case isSwiss(r.from) && !p.isToAccount():
		return "does not go to a bank account, and a Swiss bank pays only to bank accounts"
	case r.withinSwitzerland() && !isIBAN:
		return "has no IBAN, which a payment within Switzerland and Liechtenstein needs"
	case isQRIBAN(p.To.Number) && !isSwissDomestic:
		return "goes to a QR-IBAN, which accepts only CHF and EUR from a bank in Switzerland or Liechtenstein"
	case isQRIBAN(p.To.Number) && !hasQRReference:
		return "goes to a QR-IBAN, but its reference is not a QR reference of 27 digits with a valid check digit"
	case needsLatinLetters && utf8.RuneCountInString(r.spell(p.To.Note)) > longestText:
		return "has a reference of more than 140 characters in Latin letters"
	}
	return b.partyFault(p)
}

// pacsFault says why the batch cannot have a payout in a pacs.008, or nothing.
func (b *Batch) pacsFault(p *Payout) string {
	switch {
	case !isoCurrency.MatchString(p.Currency):
		return "is in " + p.Currency + ", which the format pacs.008 does not support"
	case oneLine(p.To.Number) == "":
		return "has no destination account any more, because the payee's data was erased"
	case !b.routed():
		return ""
	case isQRIBAN(p.To.Number):
		return "goes to a QR-IBAN, whose QR reference can be sent only in the format pain.001"
	}
	return b.partyFault(p)
}

// partyFault says what the banks on a payout's route have to know of its two parties and cannot be told.
func (b *Batch) partyFault(p *Payout) string {
	if !p.isToAccount() {
		return ""
	}
	r, payee := p.routeFrom(b.Debtor), p.To.Electronic()
	_, isIBAN, _ := money.ReadAccount(payee.Number)
	bank := r.payeeBank(payee)
	unreachable := !isIBAN && bank.BIC == "" && bank.Code == nil
	switch {
	case unreachable && r.from != r.to:
		return "has a national account number in another country, and no BIC of its bank"
	case unreachable && bank.Name == "":
		return "has a national account number, and neither a BIC nor a code of its bank"
	case r.needsPayeeAddress() && r.name(payee.Owner) == notProvided:
		return "lacks the payee's name, which the bank requires"
	case r.needsPayeeAddress() && payee.Address.Check() != nil:
		return "lacks the payee's address with town and country, which the bank requires"
	case r.needsHolderAddress() && b.Debtor.Address.Check() != nil:
		return "needs the address of the account holder: set " + payment.AddressSetting(b.Tenant)
	}
	return ""
}

var plainNumber = regexp.MustCompile(`^[A-Za-z0-9 +()./-]+$`)

// fault says why no pain.001 of any batch can carry a payout, or nothing.
func (p *Payout) fault(debtor settings.Account) string {
	number, _, err := money.ReadAccount(oneLine(p.To.Number))
	tooLong := func(code string) bool { return utf8.RuneCountInString(code) > maxCodeLength }
	switch {
	case !isoCurrency.MatchString(p.Currency):
		return "is in " + p.Currency + ", which the format pain.001 does not support"
	case number == "":
		return "has no destination account any more, because the payee's data was erased"
	case err != nil:
		return "has a destination that " + err.Error()
	case !plainNumber.MatchString(number), !strings.ContainsAny(number, "0123456789"), len(number) > money.MaxAccount:
		return "has a destination that is not an account number of at most 34 characters"
	case tooLong(p.To.BankCode), tooLong(p.To.DocumentNumber), tooLong(p.To.DocumentType), tooLong(p.To.Purpose):
		return "has a bank code, a document number or type, or a purpose of more than 35 characters"
	case p.isSEPA(debtor) && len(sepaText(p.To.Note)) > longestText:
		return "has a reference of more than 140 characters in the Latin letters of SEPA"
	}
	return ""
}
