package qpaynet

import (
	"cmp"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) paymentRoutes() []api.Route {
	return []api.Route{
		api.Post("/deposit", a.deposit, api.Spec{
			Summary: "Direct top-up (sandbox rail)", Auth: api.Bearer, Rate: api.RateMoney,
			Rejections: wallet.DepositFunds.Rejects, IsRepeat: api.RepeatIf(repeatsDeposit),
		}),
		api.Post("/withdraw", a.withdraw, api.Spec{
			Summary: "Withdraw off the platform, 0.1% fee", Auth: api.Bearer, Rate: api.RateMoney,
			Description: "Settles at once on the sandbox. On a real rail it is a payout under another path.",
			Rejections:  wallet.WithdrawFunds.Rejects.And(payment.RequestPayout.Rejects...), IsRepeat: api.RepeatIf(repeatsWithdrawal),
		}),
	}
}

type paymentRequest struct {
	WalletID store.ID `json:"walletId" validate:"required,id"`
	wire.Amount
	wire.Memo
	PaymentRef string `json:"paymentRef,omitempty" validate:"max=100" doc:"Your own permanent key of this payment"`
}

func (r *paymentRequest) command(booking wallet.Booking, memo string) wallet.Payment {
	return wallet.Payment{
		Wallet: r.WalletID, Amount: ledger.Amount(r.Minor()), Currency: r.Amount.Currency(),
		Memo: memo, Reference: r.PaymentRef, Booking: booking,
	}
}

type paymentResponse struct {
	TransactionID string `json:"transactionId"`
	wire.AmountSum
	wire.FeeSum
	wire.NewBalanceSum
	Currency      string   `json:"currency"`
	LedgerEntryID string   `json:"ledgerEntryId"`
	CreatedAt     api.Time `json:"createdAt"`
	Idempotent    bool     `json:"idempotent,omitzero" doc:"Answered from the paymentRef"`
}

// paid shows a movement from the one side that is a wallet.
func paid(done wallet.Moved) paymentResponse {
	transaction, balance := cmp.Or(done.Out, done.In), done.FromBalance+done.ToBalance
	return paymentResponse{
		TransactionID: transaction, Currency: done.Currency, LedgerEntryID: done.Entry,
		AmountSum:     wire.AmountSum(wire.In(done.Currency, done.Amount)),
		NewBalanceSum: wire.NewBalanceSum(wire.In(done.Currency, balance)),
		CreatedAt:     api.Time(done.At), Idempotent: done.Repeated,
	}
}

func (a *Area) deposit(c *api.Call, in paymentRequest) (paymentResponse, error) {
	memo, err := a.memo(c, in.Memo.Text())
	if err != nil {
		return paymentResponse{}, err
	}
	done, err := wallet.DepositFunds.Submit(c, a.Proposer, in.command(deposits, memo))
	return paid(done), wire.Money(err)
}

type withdrawRequest struct {
	paymentRequest
	Method      string `json:"method,omitempty" validate:"omitempty,oneof=card bank_transfer kaspi" code:"method_must_be_card_bank_transfer_or_kaspi" doc:"Required on a real rail"`
	Destination string `json:"destination,omitempty" mod:"trim" validate:"omitempty,min=4,max=200" code:"destination_required" doc:"Likewise: card, account or phone number"`
	PayeeName   string `json:"payeeName,omitempty" mod:"trim" validate:"max=140" doc:"On a real rail, as for a payout"`
	payeeDetails
}

type withdrawResponse struct {
	paymentResponse
	PayoutID store.ID `json:"payoutId,omitzero" doc:"On a real rail: the payout that it is"`
	Status   string   `json:"status,omitzero" doc:"Of the payout"`
}

// withdraw settles at once on the sandbox. On a real rail it is a payout.
func (a *Area) withdraw(c *api.Call, in withdrawRequest) (out withdrawResponse, err error) {
	if !*a.sandbox() && !c.RepeatsLegacy() { // 8e3049b settled at once everywhere
		return a.withdrawOnRail(c, &in)
	}
	memo, err := a.memo(c, in.Memo.Text())
	if err != nil {
		return withdrawResponse{}, err
	}
	done, err := wallet.WithdrawFunds.Submit(c, a.Proposer, in.command(withdrawals, memo))
	return withdrawn(done), wire.Money(err)
}

func (a *Area) withdrawOnRail(c *api.Call, in *withdrawRequest) (withdrawResponse, error) {
	switch {
	case in.Method == "":
		return withdrawResponse{}, api.Violated(&api.Violation{Field: "method", Reason: "is required", Code: codeMethod})
	case in.Destination == "":
		return withdrawResponse{}, api.Violated(&api.Violation{Field: "destination", Reason: "is required", Code: codeDestination})
	}
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return withdrawResponse{}, err
	}
	done, err := a.submitPayout(c, key, &payoutCommand{
		from: in.WalletID, amount: &in.Amount, method: in.Method, destination: in.Destination, payee: in.PayeeName, memo: in.Memo.Text(), reference: in.PaymentRef,
		details: in.payeeDetails,
	})
	out := withdrawn(done.Moved)
	out.PayoutID, out.Status = done.Payment.ID, words[done.Payment.Status]
	return out, wire.Money(err)
}

func withdrawn(done wallet.Moved) withdrawResponse {
	out := withdrawResponse{paymentResponse: paid(done)}
	out.FeeSum = wire.FeeSum(wire.In(done.Currency, done.Fee))
	return out
}

// repeatsDeposit reports whether the paymentRef has led to an earlier deposit.
func repeatsDeposit(_ *store.View, _ string, out paymentResponse) bool {
	return out.Idempotent
}

// repeatsWithdrawal reports whether the paymentRef has led to an earlier withdrawal.
func repeatsWithdrawal(_ *store.View, _ string, out withdrawResponse) bool {
	return out.Idempotent
}
