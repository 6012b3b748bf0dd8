package transfers

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/vaultspay/atlas"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (a *area) sendRoutes() []api.Route {
	return []api.Route{api.Post("/direct-transfer", a.send, api.Spec{
		Summary: "Pay to a contact, or to another account of the app", Scope: wire.Transfer, Rejections: transfer.Send.Rejects,
		Description: "Money for an account of ours arrives at once. For another bank, amount and charges are on hold until its word is in. " +
			"The sandbox answers within two seconds; there, bank code 999 sends all back.",
		IsRepeat: api.RepeatIf(repeatsTransfer),
	})}
}

type directTransferRequest struct {
	Sender      wire.ID     `json:"senderAccountId,omitempty" doc:"The app's own primary account in currencyCode when absent"`
	Currency    string      `json:"currencyCode,omitempty" validate:"required_without=Sender,omitempty,len=3"`
	Contact     wire.ID     `json:"paymentContactId,omitempty" validate:"required_without=Receiver"`
	Receiver    wire.ID     `json:"receiverAccountId,omitempty" validate:"excluded_with=Contact"`
	Purpose     string      `json:"purpose" validate:"required,oneof=PERSONAL OWN_ACCOUNT_TRANSFER RENT UTILITY_BILL_PAYMENTS ALLOWANCE AIR_TRANSPORT COMMISSION COMPENSATION CREDIT_CARD_PAYMENT EDUCATIONAL_SUPPORT FAMILY_SUPPORT FINANCIAL_SERVICES GOODS_BOUGHT PROCESSING_REPAIR GOVERNMENT_GOODS LEASING_ABROAD LEASING_IN_UAE TRAVEL TELECOMMUNICATION_SERVICES"`
	Description string      `json:"description" mod:"trim" validate:"required,max=100" doc:"Letters, digits and spaces"`
	Amount      api.Integer `json:"amount" validate:"required,min=1"`
	Reference   string      `json:"refId,omitempty" validate:"max=120" doc:"Names the transfer for good: the same facts again give the first answer"`
}

var descriptionForm = regexp.MustCompile(`^[\pL\pM\p{Nd} ]*$`)

// Check wants a description that a bank can carry.
func (in *directTransferRequest) Check() *api.Violation {
	if !descriptionForm.MatchString(in.Description) {
		return &api.Violation{Field: "description", Reason: "must have only letters, digits and spaces"}
	}
	return nil
}

type directTransfer struct {
	ID            uint64  `json:"id"`
	TransactionID string  `json:"transactionId"`
	Gateway       *string `json:"gatewayRefId" doc:"What the bank sees; null where none takes part"`
	Currency      string  `json:"currencyCode"`
	Amount        int64   `json:"amount"`
	Charges       int64   `json:"totalCharges"`
	Narration     string  `json:"narration"`
	Status        string  `json:"status" validate:"oneof=PENDING SUCCESS"`
}

func (a *area) send(c *api.Call, in directTransferRequest) (directTransfer, error) {
	order, err := a.orderOf(c, &in)
	if err != nil {
		return directTransfer{}, err
	}
	sent, err := transfer.Send.Submit(c, a.Proposer, order)
	if errors.Is(err, wallet.ErrSameWallet) && in.Contact != 0 {
		err = wallet.ErrSameWallet.With(fsm.Text("field", "paymentContactId"))
	}
	_, digits, _ := strings.Cut(string(sent.Payment), "_")
	return directTransfer{sent.Record, sent.UUID, wire.OrNull(digits), sent.Currency, in.Amount.Value, int64(sent.Charges), in.Description, string(sent.State)}, err
}

// orderOf refuses nothing that the command does: a repetition must get its first answer, also
// when its contact is gone.
func (a *area) orderOf(c *api.Call, in *directTransferRequest) (o transfer.Order, err error) {
	o = transfer.Order{Sender: uint64(in.Sender), Currency: in.Currency, Amount: ledger.Amount(in.Amount.Value), Receiver: uint64(in.Receiver), Reference: in.Reference}
	if in.Reference != "" {
		if o.Facts, err = a.Personal.Hash(c, personal.Facts, in.Reference+" "+in.Purpose+" "+in.Description); err != nil {
			return o, err
		}
	}
	err = c.Read(func(v *store.View) error {
		from, _ := o.Payer(v, c.Actor().Tenant)
		key, err := a.Personal.Find(v, from.Owner)
		if err != nil {
			return err
		}
		if contact, ok := transfer.ContactOf(v, c.Actor().Tenant, uint64(in.Contact)); ok {
			payee := personal.Value[payment.BankAccount](a.Personal.In(v), contact.Payee)
			payee.Purpose, payee.Note = in.Purpose, in.Description
			o.To = destinationOf(v, key, payee)
		}
		o.To.Contact, o.Narration = uint64(in.Contact), key.Seal(in.Description)
		return nil
	})
	return o, err
}

func destinationOf(v *store.View, key *secret.Key, payee payment.BankAccount) transfer.Destination {
	number, readable := money.ParseIBAN(payee.Number)
	if !readable {
		return transfer.Destination{}
	}
	ours, _ := account.ByIBAN(v, payee.Number)
	to := transfer.Destination{
		Payee: account.Payee{Title: key.Seal(payee.Owner), IBAN: key.Seal(payee.Number)}, Sealed: personal.SealValue(key, payee),
		Ours: ours.Wallet, Foreign: !isIn(number, settings.HomeCountry.Of(v)),
	}
	if settings.Sandbox.Of(v) && localBank(number) == returningBank {
		to.Fails = payment.ReturnedByBank
	}
	return to
}

func isIn(number money.IBAN, country string) bool {
	return slices.ContainsFunc(atlas.Countries(), func(c atlas.Country) bool { return c.ISO3 == country && c.ISO2 == number.Country() })
}

// repeatsTransfer reports whether the refId has led to an earlier transfer.
func repeatsTransfer(v *store.View, tenant string, out directTransfer) bool {
	first, found := account.TransactionOf(v, tenant, out.ID)
	return found && first.UUID() == out.TransactionID
}
