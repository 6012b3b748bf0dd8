package user

import (
	"encoding/json/v2"
	"net/http"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/qash/wire"
	"coffer/store"
)

func (a *area) moneyRoutes() []api.Route {
	return []api.Route{
		api.Post("/deposit", a.deposit, api.Spec{
			Summary: "Credit the user from the partner's settlement balance", Auth: wire.User, Rejections: settlement.DepositFunds.Rejects,
			Description: "Provider and metadata.externalId name a deposit for good: the same facts again answer the first one.",
			Words:       wire.Stopped, IsRepeat: api.RepeatIf(repeatsDeposit),
		}),
		api.Post("/transfer", a.transfer, api.Spec{
			Summary: "Move money to an account of any active user of the partner", Auth: wire.User, Status: http.StatusCreated,
			Rejections: fsm.Rejections{wallet.ErrSameWallet, wallet.ErrSenderNotFound, wallet.ErrReceiverNotFound, wallet.ErrReceiverInactive,
				wallet.ErrSenderInactive, ledger.ErrCurrency, ledger.ErrInsufficient, ledger.ErrTooLarge, fsm.ErrApproverRequired},
			Words: wire.Stopped,
		}),
	}
}

type completed struct {
	ID          string        `json:"id"`
	Status      string        `json:"status" validate:"oneof=COMPLETED"`
	Amount      ledger.Amount `json:"amount"`
	Description string        `json:"description"`
}

type depositRequest struct {
	To store.ID `json:"toAccountId" validate:"required,max=100"`
	wire.Amount
	Currency    string   `json:"currency" validate:"required,oneof=USD COP USDC" doc:"That of the account"`
	Provider    string   `json:"provider" mod:"trim,lower" validate:"required,max=50" doc:"Such as irisbank, cobre or stripe"`
	Description string   `json:"description" mod:"trim" validate:"required,max=255"`
	Metadata    api.JSON `json:"metadata,omitzero" validate:"object,max=4096" doc:"Any members, such as externalId and payer"`

	externalID string
}

// Check reads the external id. One that was overlooked would let a deposit happen twice.
func (in *depositRequest) Check() *api.Violation {
	var known struct {
		ExternalID string `json:"externalId"`
	}
	if len(in.Metadata) > 0 && json.Unmarshal(in.Metadata, &known) != nil {
		return &api.Violation{Field: "metadata.externalId", Reason: "must be a string"}
	}
	in.externalID = known.ExternalID
	return nil
}

func (a *area) deposit(c *api.Call, in depositRequest) (completed, error) {
	key, err := a.Personal.Of(c, self(c))
	if err != nil {
		return completed{}, err
	}
	order := settlement.Order{
		Payment: wallet.Payment{Wallet: in.To, Amount: in.Minor(), Currency: in.Currency, Memo: key.Seal(in.Description), Booking: wire.Booking},
		Source:  personal.SealValue(key, wire.Source{Provider: in.Provider, ExternalID: in.externalID, Metadata: in.Metadata}),
	}
	if in.externalID != "" {
		if order.External, err = a.Personal.Hash(c, personal.Facts, strconv.Quote(in.Provider)+in.externalID); err != nil {
			return completed{}, err
		}
	}
	d, err := settlement.DepositFunds.Submit(c, a.Proposer, order)
	return completed{d.Transaction, wire.Completed, in.Minor(), key.Text(d.Order.Payment.Memo)}, wire.NameConflict("externalId", err)
}

type transferRequest struct {
	To store.ID `json:"toAccountId" validate:"required,max=100"`
	wire.Amount
	Description string   `json:"description" mod:"trim" validate:"required,max=255"`
	From        store.ID `json:"fromAccountId,omitempty" validate:"max=100" doc:"The user's oldest account of the asset when absent"`
}

func (a *area) transfer(c *api.Call, in transferRequest) (completed, error) {
	key, err := a.Personal.Of(c, self(c))
	if err != nil {
		return completed{}, err
	}
	done, err := wallet.TransferFunds.Submit(c, a.Proposer, wallet.Transfer{
		From: in.From, To: in.To, Amount: in.Minor(), Memo: key.Seal(in.Description), Booking: wire.Booking,
	})
	return completed{done.Out, wire.Completed, done.Amount, in.Description}, err
}

// repeatsDeposit reports whether the externalId has led to an earlier deposit.
func repeatsDeposit(v *store.View, tenant string, out completed) bool {
	_, found := settlement.DepositOf(v, tenant, out.ID)
	return found
}
