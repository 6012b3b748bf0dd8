package ledger

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/payee"
	"coffer/http/service/books"
	"coffer/store"
)

// payoutPayee is a payee in a response. The field iban is always present, as the OpenAPI document promises.
type payoutPayee struct {
	payeeDetails
	IBAN string `json:"iban" validate:"max=64" doc:"Empty if the payee has accountNumber"`
}

// newPayee is a payee as a request gives it.
type newPayee struct {
	payeeDetails
	IBAN string `json:"iban,omitempty" validate:"max=64" doc:"Required unless accountNumber is given"`
}

type payeeDetails struct {
	Name          string `json:"name" mod:"trim" validate:"required,max=70"`
	AccountNumber string `json:"accountNumber,omitempty" mod:"trim" validate:"max=34" doc:"A national number in place of iban. It needs bankCode or bic"`
	BankCode      string `json:"bankCode,omitempty" mod:"trim" validate:"max=35" doc:"The bank's code in its country, such as a routing number or a sort code"`
	BIC           string `json:"bic,omitempty" validate:"max=20"`
	Street        string `json:"street,omitempty" mod:"trim" validate:"max=70" doc:"With the number of the building. Like postcode and state, it needs town and country"`
	Postcode      string `json:"postcode,omitempty" mod:"trim" validate:"max=16"`
	State         string `json:"state,omitempty" mod:"trim" validate:"max=35" doc:"Or a province, such as NY or ON"`
	Town          string `json:"town,omitempty" mod:"trim" validate:"max=35" doc:"Banks need town and country for most payouts that leave the European Economic Area"`
	Country       string `json:"country,omitempty" validate:"omitempty,iso3166_1_alpha2"`
	Birth         string `json:"birth,omitempty" mod:"trim" validate:"max=10" doc:"A date such as 1980-02-01, or a year. Only screening reads it, and no bank gets it"`
	AccountType   string `json:"accountType,omitempty" validate:"omitempty,oneof=checking savings" doc:"For ACH. The default is checking"`
	HolderType    string `json:"holderType,omitempty" validate:"omitempty,oneof=person business" doc:"For ACH. The default is person"`
}

var bankCodeForm = regexp.MustCompile(`^([A-Za-z0-9]+([ -][A-Za-z0-9]+)*)?$`)

// Check requires the details that every bank needs. What only some kinds of transfer need is left to checkWritable.
func (p *newPayee) Check() *api.Violation {
	_, isIBAN := money.ParseIBAN(p.IBAN)
	switch {
	case !strings.ContainsFunc(p.Name, unicode.IsLetter):
		return &api.Violation{Field: "name", Reason: "must contain a letter"}
	case p.AccountNumber != "" && p.IBAN != "":
		return &api.Violation{Field: "accountNumber", Reason: "cannot be sent together with iban"}
	case p.AccountNumber == "" && p.IBAN == "":
		return &api.Violation{Field: "iban", Reason: "is required, unless accountNumber is given"}
	case p.AccountNumber != "" && p.BankCode == "" && p.BIC == "":
		return &api.Violation{Field: "bankCode", Reason: "is required with accountNumber, unless bic is given"}
	case !bankCodeForm.MatchString(p.BankCode):
		return &api.Violation{Field: "bankCode", Reason: "must be letters and digits, which spaces or hyphens may separate"}
	case p.IBAN != "" && !isIBAN:
		return &api.Violation{Field: "iban", Reason: "must be a valid IBAN, with the right length for its country and correct check digits"}
	case p.Town != "" && p.Country == "":
		return &api.Violation{Field: "country", Reason: "must be given with town"}
	case p.Street+p.Postcode+p.State != "" && p.Town == "":
		return &api.Violation{Field: "town", Reason: "must be given with street, postcode or state"}
	case p.Country != "" && p.address().Check() != nil:
		return &api.Violation{Field: "town", Reason: "must be the name of a town if country is given"}
	}
	return cmp.Or(payee.CheckBIC("bic", p.BIC), payee.CheckBirth("birth", p.Birth))
}

func (p *newPayee) address() money.Address {
	return money.Address{Street: p.Street, Postcode: p.Postcode, Town: p.Town, State: p.State, Country: p.Country}
}

// payeeOf converts a stored payee for a response. A number that is an IBAN appears as iban, even if
// the request gave it as accountNumber.
func payeeOf(to payment.BankAccount) payoutPayee {
	var p payoutPayee
	p.payeeDetails = payeeDetails{
		Name: to.Owner, AccountNumber: to.Number, BankCode: to.BankCode, BIC: to.BIC, Town: to.Address.Town, Country: to.Address.Country, Birth: to.Birth,
		Street: streetOf(to.Address), Postcode: to.Address.Postcode, State: to.Address.State,
	}
	p.AccountType, p.HolderType = payee.TypesOf(to)
	if _, isIBAN := money.ParseIBAN(to.Number); isIBAN {
		p.IBAN, p.AccountNumber = to.Number, ""
	}
	return p
}

// streetOf returns the street with the number of the building, which staff supply as a part of its own. It leaves that
// number out if the field has no room for it.
func streetOf(a money.Address) string {
	street := strings.TrimSpace(a.Street + " " + a.Building)
	if utf8.RuneCountInString(street) > money.MaxStreet {
		return a.Street
	}
	return street
}

type payoutRequest struct {
	Reference string        `json:"reference" validate:"required,max=200" doc:"Unique among the ledger's payouts for ever, and stored in clear. The id follows from it"`
	Debit     string        `json:"debit" required:"true" doc:"An account that grows by credits"`
	Amount    ledger.Amount `json:"amount" validate:"required,min=1,max=9007199254740991" doc:"Minor units of that account's currency"`
	Payee     newPayee      `json:"payee" validate:"required" doc:"Stored encrypted, like text"`
	Payer     *payee.Payer  `json:"payer,omitempty" doc:"On whose behalf you pay. The payee's bank gets the name. Screened and stored encrypted, like payee"`
	Text      string        `json:"text,omitempty" validate:"max=140" doc:"For the payee's statement"`
	Speed     string        `json:"speed,omitempty" validate:"omitempty,oneof=standard instant same_day" doc:"The default is standard. instant is for euros within SEPA, and same_day for dollars by ACH"`
	Fee       *payoutFee    `json:"fee,omitempty" doc:"What debit pays on top of amount. It is held with the payout, booked when the payout settles, and goes back if the payout is cancelled, fails or is returned. It needs the scope write as well"`

	BankAccount string `json:"bankAccount,omitempty" validate:"max=200" doc:"The bank account that is to pay. It must have the currency, and must not be retired. Without it, the default for the currency pays"`
	annotated
}

type payoutFee struct {
	Credit string         `json:"credit" required:"true" doc:"The account that earns it"`
	Amount *ledger.Amount `json:"amount" required:"true" nullable:"false" doc:"Minor units. A fee of 0 is left out"`
}

// Check validates the account names, the fee and the metadata. It leaves out a fee of 0.
func (r *payoutRequest) Check() *api.Violation {
	if wrong := cmp.Or(checkName("debit", r.Debit), r.annotated.Check()); wrong != nil || r.Fee == nil {
		return wrong
	}
	fee := posting{Debit: r.Debit, Credit: r.Fee.Credit, Amount: r.Fee.Amount}
	if wrong := fee.Check(); wrong != nil {
		return &api.Violation{Field: "fee." + wrong.Field, Reason: wrong.Reason}
	}
	if fee.isZero() {
		r.Fee = nil
	}
	return nil
}

func (r *payoutRequest) fee() *book.Fee {
	if r.Fee == nil {
		return nil
	}
	return &book.Fee{Credit: r.Fee.Credit, Amount: *r.Fee.Amount}
}

func (r *payoutRequest) destination() payment.BankAccount {
	p := &r.Payee
	to := payment.BankAccount{
		Owner: p.Name, Number: cmp.Or(p.IBAN, p.AccountNumber), BankCode: p.BankCode, BIC: p.BIC, Address: p.address(), Note: r.Text, Birth: p.Birth,
		Payer: r.Payer.Stored(),
	}
	return payee.WithTypes(to.Electronic(), p.AccountType, p.HolderType)
}

// facts returns the values that a repeated request with the same reference must match. The standard speed, a missing fee and
// empty metadata are left out, so that references stored by releases without them still match. The command itself compares
// the bank account.
func (r *payoutRequest) facts() []any {
	facts := []any{r.Debit, r.Amount, r.destination()}
	if speed := payee.ReadSpeed(r.Speed); speed != payment.Standard {
		facts = append(facts, speed)
	}
	if r.Fee != nil || len(r.pairs) > 0 {
		facts = append(facts, r.Fee, texts{Metadata: r.pairs})
	}
	return facts
}

// checkWritable refuses a new payout that cannot be written into a pain.001 file for the bank account that pays. It
// also refuses a reference that was used for a different payout before a restore. The command makes all other checks.
func (r *payoutRequest) checkWritable(v *store.View, l book.Ledger, keys *personal.Keys, hashes *secret.Tokens) error {
	id := payment.PayoutID(v, l.Name, r.Reference)
	debit, _ := ledger.Named(v, l.Name, r.Debit)
	// If no bank account can pay, the Bank is empty, so hasCurrency is false and the command rejects the payout.
	bank, _ := book.PayingBank(v, l.Name, r.BankAccount, debit.Currency, id)
	binding, _ := payment.BindingOf(v, bank.Tenant)
	_, hasCurrency := bank.In(debit.Currency)
	_, isKnown := payment.LedgerPayout(v, id)
	if isKnown || !hasCurrency {
		return nil
	}
	sent := payment.LostTerms(v, id)
	wasSent := func(terms bankfile.Terms) bool { return terms.Keyed(hashes.Name) == sent }
	if sent != 0 && !slices.ContainsFunc(bankfile.SpellingsOf(r.Amount, debit.Currency, r.destination().Number), wasSent) {
		return book.ErrReference.With(fsm.Text("field", "reference"))
	}
	order := bankfile.Payout{Amount: r.Amount, Currency: debit.Currency, Method: payment.ToAccount, To: r.destination(), Speed: payee.ReadSpeed(r.Speed)}
	// A payout that a restore has lost is at the bank already. So it skips this check, which may depend on later information,
	// such as a correction of the payee's details.
	if sent == 0 {
		if err := payee.CheckOrder(v, keys, bank.Tenant, &order, "payee.bankCode"); err != nil {
			return err
		}
	}
	order.Speed = payment.Standard // payee.CheckOrder is responsible for the speed, so the pain.001 trial below leaves it out.
	trial := bankfile.Batch{
		Batch:   payment.Batch{Tenant: bank.Tenant, Version: store.VersionOf(v), Debtor: binding.Account},
		Payouts: []bankfile.Payout{order},
	}
	if _, unfit := trial.Choose(bankfile.Pain001); len(unfit) > 0 {
		return api.Invalid("payee", "cannot be paid, because the payout "+unfit[0].Reason)
	}
	return nil
}

type orderedPayout struct {
	payoutView
	made `json:"-"`
}

func (a *area) orderPayout(c *api.Call, in payoutRequest) (orderedPayout, error) {
	to := in.destination()
	offset, errZone := a.offset(c)
	key, errKey := a.Personal.Of(c, "")
	reference, errHash := books.Reference(c, a.Personal, in.Reference, in.facts()...)
	hashes, errHashes := a.Personal.Hashes(c)
	sealed, errSeal := a.seal(c, books.OfHolds, texts{Metadata: in.pairs})
	if err := cmp.Or(errZone, errKey, errHash, errHashes, errSeal); err != nil {
		return orderedPayout{}, err
	}
	err := read(c, func(v *store.View, l book.Ledger) error { return in.checkWritable(v, l, a.Personal, hashes) })
	if err != nil {
		return orderedPayout{}, err
	}
	watched := &replayWatch{Caller: c}
	p, err := book.OrderPayout.Submit(watched, a.Proposer, book.PayoutOrder{
		Reference: reference, Debit: in.Debit, Amount: in.Amount, Payee: personal.SealValue(key, to), Offset: offset, Speed: payee.ReadSpeed(in.Speed),
		Texts: sealed, Fee: in.fee(), BankAccount: in.BankAccount,
	})
	if err != nil {
		return orderedPayout{}, err
	}
	if p.Repeated || watched.isReplay { // The payout's metadata may have been erased since.
		sealed.Sealed, err = a.textsOfPayout(c, &p)
	}
	p.Texts = sealed.Sealed
	return orderedPayout{showPayout(p, key.Text), made{p.Repeated}}, err
}
