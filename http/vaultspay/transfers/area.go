// Package transfers is money between accounts and banks: contacts, transfers, bank entries and
// the funding of the sandbox (contract, sections 6 and 7).
package transfers

import (
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/http/service/bank/payee"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

type area struct{ api.Services }

var words = wire.Words{
	errIBAN:                   wire.BadRequest.At("iban", "is not valid"),
	transfer.ErrContactExists: wire.BadRequest.At("iban", "is already saved as a contact"),
	transfer.ErrManyContacts:  wire.BadRequest.At("userId", "already has the maximum of 1000 payment contacts"),
	transfer.ErrNoContact:     wire.Unknown("paymentContactId"),
	transfer.ErrNoReceiver:    wire.Unknown("receiverAccountId"),
	transfer.ErrNoEntry:       wire.ResourceNotFound,
	transfer.ErrLimit:         wire.LimitExceeded.At("amount", "<slug>"),
	holder.ErrNoHolder:        wire.Unknown("userId"),
	holder.ErrNotActive:       wire.UserNotActive,
	holder.ErrUnverified:      wire.KYCIncomplete,
	account.ErrNotFound:       wire.Unknown("senderAccountId", "accountId"),
	account.ErrNoTransaction:  wire.Unknown("transactionId"),
	account.ErrInactive:       wire.AccountNotActive,
	account.ErrCurrency:       wire.CurrencyNotSupported,
	account.ErrReference:      wire.ReferenceConflict,
	payment.ErrOtherAmount:    wire.InvalidPayload.At("amount", "must equal the amount of the transaction"),
	payment.ErrPayoutState:    wire.InvalidState,
	payment.ErrStatedBefore:   wire.ReferenceConflict.At("amount", "was already credited to this account from a bank statement within the last week; if this is a second payment, import the statement that lists it"),
	wallet.ErrRefConflict:     wire.ReferenceConflict,
	wallet.ErrSameWallet:      wire.InvalidPayload.At("receiverAccountId", "must not be the sender's account"),
	wallet.ErrNoRail:          wire.RailUnavailable.At("<missing>", "is not set"),
	wallet.ErrStubDeposit:     wire.EndpointNotFound,
	ledger.ErrInsufficient:    wire.InsufficientFunds,
	ledger.ErrTooLarge:        wire.InvalidPayload.At("amount", "would take the account above the largest possible balance"),
}

// New makes the areas.
func New(s api.Services) []api.Area {
	a := &area{s}
	sending := wire.Area("transfers", "/tc/api/v1", "Transfers", words, a.sendRoutes())
	sending.Events = describedEvents
	sending.Tellers = map[string]api.Teller{transfer.PerformedEvent: tellPerformed, transfer.UpdatedEvent: a.tellUpdated}
	return []api.Area{
		wire.Area("bank", "/be/api/v1", "Bank entries", words, a.entryRoutes()),
		wire.Area("funding", wire.Simulator, "Sandbox", words, a.fundingRoutes()),
		wire.Area("contacts", "/be/api/v1", "Contacts", words, a.contactRoutes()),
		sending,
	}
}

// keyOf returns the data key of an account's holder. Without one it is that of the appliance,
// so the texts of a user who has left stay locked.
func (a *area) keyOf(c *api.Call, number func(*store.View) uint64) (key *secret.Key, err error) {
	err = c.Read(func(v *store.View) error {
		of, _ := account.Get(v, c.Actor().Tenant, number(v))
		if _, there := holder.Get(v, of.Tenant, of.Holder); !there {
			of.Owner = ""
		}
		key, err = a.Personal.Find(v, of.Owner)
		return err
	})
	return key, err
}

type performed struct {
	TransactionID string  `json:"transactionId"`
	Amount        int64   `json:"amount"`
	Currency      string  `json:"currencyCode"`
	Status        string  `json:"status"`
	Reference     *string `json:"refId"`
}

func tellPerformed(v *store.View, e outbox.Event) []api.Message {
	t, _ := account.FindTransaction(v, e.Tenant, e.Text("transaction"))
	data := performed{t.UUID(), int64(t.Amount), t.Currency, e.Text("state"), wire.OrNull(t.Reference)}
	return []api.Message{{User: e.Users[0], Type: "TRANSACTION_PERFORMED", Data: data}}
}

type updated struct {
	performed
	payee.BankState
}

func (a *area) tellUpdated(v *store.View, e outbox.Event) []api.Message {
	t, _ := account.FindTransaction(v, e.Tenant, e.Text("transaction"))
	data := updated{
		performed: performed{t.UUID(), int64(t.Amount), t.Currency, string(account.Pending), wire.OrNull(t.Reference)},
		BankState: payee.ShowBankState(payment.BankStateOf(&e), a.Personal.In(v).Text),
	}
	return []api.Message{{User: e.Users[0], Type: payment.UpdatedEvent, Data: data}}
}

// describedEvents are the webhooks of this package, for the OpenAPI document.
var describedEvents = []api.Event{
	{Name: "Transfer", Summary: "A transfer was performed", Data: performed{}, Types: []string{"TRANSACTION_PERFORMED"}},
	{Name: "Payout", Summary: "The bank has reported on a payout", Data: updated{}, Types: []string{payment.UpdatedEvent}},
}
