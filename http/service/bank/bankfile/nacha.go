package bankfile

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/moov-io/ach"

	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
)

// The limits of ACH, in cents.
const (
	maxACHEntry = 99_999_999_99
	maxACHTotal = 9_999_999_999_99
	maxSameDay  = 1_000_000_00
)

// modifiers tell the files of a day apart.
const modifiers = "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

var (
	errNoProfile = errors.New("nacha needs your bank's routing number and your company id: run coffer payment ach")
	errNoACHFile = errors.New("the batch was made in another format, so it has no trace numbers and cannot be written as NACHA: export it in its original format")

	achAccountForm = regexp.MustCompile(`^[A-Z0-9-]*[0-9][A-Z0-9-]*$`)
)

// ACHAccount is an account number as a NACHA file has it.
func ACHAccount(number string) string {
	return strings.ToUpper(strings.ReplaceAll(oneLine(number), " ", ""))
}

// BareACHAccount is an account number as banks compare it, without hyphens and leading zeros.
func BareACHAccount(number string) string {
	return strings.TrimLeft(strings.ReplaceAll(ACHAccount(number), "-", ""), "0")
}

// RoutingNumber is the bank code of an account without what people type between its digits.
func RoutingNumber(to payment.BankAccount) string { return codeSeparators.Replace(to.BankCode) }

// achText writes a text in capital letters of ASCII, and cuts it to a field.
func achText(text string, longest int) string {
	printable := strings.Map(func(r rune) rune {
		if r > '~' {
			return '.'
		}
		return r
	}, oneLine(spell(text)))
	return strings.TrimSpace(clip(strings.ToUpper(printable), longest))
}

// nachaFault says why no NACHA file can carry a payout, or nothing.
func (b *Batch) nachaFault(p *Payout) string {
	_, isIBAN, _ := money.ReadAccount(p.To.Number)
	account, country := ACHAccount(p.To.Number), p.routeFrom(b.Debtor).to
	switch {
	case p.Currency != "USD":
		return "is in " + p.Currency + ", but ACH pays only US dollars"
	case account == "":
		return "has no destination account any more, because the payee's data was erased"
	case !p.isToAccount(), isIBAN, cmp.Or(country, unitedStates) != unitedStates:
		return "does not go to a bank account in the US"
	case !money.IsRoutingNumber(RoutingNumber(p.To)):
		return WrongRoutingNumber
	case len(account) > payment.MaxACHAccount || !achAccountForm.MatchString(account):
		return fmt.Sprintf("has an account number that is longer than %d characters, or has others than letters, digits and hyphens", payment.MaxACHAccount)
	case achText(p.To.Owner, 1) == "":
		return "lacks the payee's name, which the bank requires"
	case p.Amount > maxACHEntry:
		return "is above the ACH limit of 99,999,999.99 dollars"
	}
	return ""
}

// maxNACHASum is how much the payouts of one file may add up to. In a balanced file, one entry may have to debit them all.
func (b *Batch) maxNACHASum() ledger.Amount {
	if b.ACH.Profile.Balanced {
		return maxACHEntry
	}
	return maxACHTotal
}

// writeNACHA wants payouts as Choose puts them together, each with its entry.
func writeNACHA(b *Batch) ([]byte, error) {
	if b.ACH.Profile.Routing == "" {
		return nil, errNoACHFile
	}
	if _, unfit := b.Choose(NACHA); len(unfit) > 0 {
		return nil, errors.New(unfit[0].String())
	}
	file := newACHFile(b.achHeader())
	payouts := slices.Clone(b.Payouts)
	slices.SortFunc(payouts, func(a, b Payout) int {
		return cmp.Or(a.ACH.Group.Compare(b.ACH.Group), strings.Compare(a.ACH.Trace, b.ACH.Trace))
	})
	for len(payouts) > 0 {
		count := 1
		for count < len(payouts) && payouts[count].ACH.Group == payouts[0].ACH.Group {
			count++
		}
		inner, err := b.innerBatch(payouts[:count], len(file.Batches))
		if err != nil {
			return nil, err
		}
		file.AddBatch(inner)
		payouts = payouts[count:]
	}
	return encodeACHFile(file)
}

func newACHFile(header ach.FileHeader) *ach.File {
	file := ach.NewFile()
	file.SetHeader(header)
	file.SetValidation(&ach.ValidateOpts{BypassOriginValidation: true}) // The origin is whatever the bank has given out.
	return file
}

func encodeACHFile(file *ach.File) ([]byte, error) {
	var out bytes.Buffer
	writer := ach.NewWriterWithOpts(&out, &ach.WriteOpts{LineEnding: "\r\n"})
	writer.BypassValidation = true // Create has checked the header and each batch.
	if err := file.Create(); err != nil {
		return nil, withoutValues(err)
	}
	err := writer.Write(file)
	return out.Bytes(), err
}

// withoutValues replaces an error of the library, which may quote a payee.
func withoutValues(err error) error {
	field := "a field"
	if wrong, names := errors.AsType[*ach.FieldError](err); names {
		field = "the field " + wrong.FieldName
	}
	return errors.New("the batch cannot be written as a NACHA file, because NACHA does not allow its value for " + field)
}

func (b *Batch) achHeader() ach.FileHeader {
	profile, created := &b.ACH.Profile, b.ACH.Created.Std()
	header := ach.NewFileHeader()
	header.ImmediateDestination = cmp.Or(profile.Destination, profile.Routing)
	header.ImmediateDestinationName = profile.DestinationName
	header.ImmediateOrigin = profile.Origin
	header.ImmediateOriginName = cmp.Or(profile.OriginName, achText(b.Debtor.Name, 23))
	header.FileCreationDate = created.Format("060102")
	header.FileCreationTime = created.Format("1504")
	header.FileIDModifier = modifiers[b.ACH.OfDay-1 : b.ACH.OfDay]
	header.ReferenceCode = b.referenceCode()
	return header
}

// innerBatch wants the payouts of one group, in the order of their trace numbers. So many inner batches come before it.
func (b *Batch) innerBatch(payouts []Payout, before int) (ach.Batcher, error) {
	last := &payouts[len(payouts)-1]
	header := b.innerHeader(last.ACH.Group)
	if b.namesPayerInHeader(last) {
		header.CompanyName = b.payerAsCompany(last)
	}
	inner, err := ach.NewBatch(header)
	if err != nil {
		return nil, err
	}
	var sum ledger.Amount
	for i := range payouts {
		inner.AddEntry(b.achEntry(&payouts[i]))
		sum += payouts[i].Amount
	}
	if b.ACH.Profile.Balanced {
		inner.AddEntry(b.offset(last, sum, before))
	}
	if err := inner.Create(); err != nil {
		return nil, withoutValues(err)
	}
	return inner, nil
}

// offset returns the debit that balances the inner batch which ends with a payout. So many inner batches come before it.
func (b *Batch) offset(last *Payout, sum ledger.Amount, before int) *ach.EntryDetail {
	sequence := last.ACH.Sequence() + 1
	if b.legacyNumbersOffsetsLast() {
		sequence = b.ACH.LastTrace + 1 + int64(before)
	}
	own := payment.BankAccount{Number: b.Debtor.Number, BankCode: b.ACH.Profile.Routing, Owner: b.Debtor.Name}
	entry := newEntry(ach.CheckingDebit, own, sum, "OFFSET", b.ACH.Profile.Trace(sequence))
	if last.ACH.Group.Web {
		entry.SetPaymentType(singlePayment)
	}
	return entry
}

func (b *Batch) innerHeader(group payment.ACHGroup) *ach.BatchHeader {
	profile := &b.ACH.Profile
	header := ach.NewBatchHeader()
	header.ServiceClassCode = ach.CreditsOnly
	header.CompanyName = cmp.Or(profile.CompanyName, achText(b.Debtor.Name, 16))
	header.CompanyDiscretionaryData = cmp.Or(profile.Discretionary, strconv.FormatUint(b.Number, 10))
	header.CompanyIdentification = profile.CompanyID
	header.StandardEntryClassCode = ach.PPD
	header.CompanyEntryDescription = profile.Description
	header.EffectiveEntryDate = b.Date.Std().Format("060102")
	header.ODFIIdentification = profile.Routing[:8]
	if strings.Trim(profile.CompanyID, "0") == "" { // The library refuses such an id, but some banks ask for it.
		header.SetValidation(&ach.ValidateOpts{SkipBatchHeaderCompanyValidation: true})
	}
	if profile.Balanced {
		header.ServiceClassCode = ach.MixedDebitsAndCredits
	}
	if group.Business {
		header.StandardEntryClassCode = ach.CCD
	}
	if group.Web {
		header.StandardEntryClassCode = ach.WEB
		header.CompanyEntryDescription = personToPerson
	}
	if group.SameDay {
		header.EffectiveEntryDate = b.ACH.SameDay.Std().Format("060102")
	}
	return header
}

// achEntry has the payee's text in an addenda, since an entry has no field for it.
func (b *Batch) achEntry(p *Payout) *ach.EntryDetail {
	code := ach.CheckingCredit
	if p.To.Savings {
		code = ach.SavingsCredit
	}
	entry := newEntry(code, p.To, p.Amount, p.achDigits(), p.ACH.Trace)
	if p.ACH.Group.Web {
		entry.IdentificationNumber = p.achPayer(payment.ACHDigits)
		entry.SetPaymentType(singlePayment)
	}
	if text := b.addendaText(p); text != "" {
		addenda := ach.NewAddenda05()
		addenda.PaymentRelatedInformation = text
		entry.AddAddenda05(addenda)
		entry.AddendaRecordIndicator = 1
	}
	return entry
}

func (p *Payout) achDigits() string { return strings.ToUpper(clip(p.digits(), payment.ACHDigits)) }

func newEntry(code int, account payment.BankAccount, amount ledger.Amount, id, trace string) *ach.EntryDetail {
	entry := ach.NewEntryDetail()
	entry.TransactionCode = code
	entry.SetRDFI(RoutingNumber(account))
	entry.DFIAccountNumber = ACHAccount(account.Number)
	entry.Amount = int(amount)
	entry.IdentificationNumber = id
	entry.IndividualName = achText(account.Owner, 22)
	entry.TraceNumber = trace
	return entry
}
