package wallet

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "wallet",
		Tables: fsm.Tables{
			Bound:   []store.Shape{wallets, unclaimed, refunds, givenBacks},
			Unbound: []store.Shape{stats, paymentRefs, chargedSums, refundDays, requests, requestCounts, lines, lineCounts},
		},
		Commands: []fsm.Handler{
			fsm.Handle(OpenWallet, open), fsm.Handle(OpenAccount, openAccount), fsm.Handle(UpdateWallet, update), fsm.Handle(CloseWallet, closeWallet),
			fsm.Handle(FreezeWallet, freeze), fsm.Handle(UnfreezeWallet, unfreeze),
			fsm.Handle(DepositFunds, deposit), fsm.Handle(WithdrawFunds, withdraw),
			transferHandler(), fsm.Handle(TransferMany, transferMany),
			fsm.Handle(CreateMerchantKey, createKey), fsm.Handle(ChargeCustomer, charge),
			fsm.Handle(RefundCharge, refundCharge), fsm.Handle(IssueRefunds, issueRefunds),
			fsm.Handle(RequestPayment, request), fsm.Handle(PayRequest, payRequest),
			fsm.Handle(CancelRequest, cancelRequest), fsm.Handle(ExpireRequest, expireRequest),
		},
		Listens: []fsm.Listener{identity.AccountDeleted.Listen(ownerDeleted), identity.Claimed.Listen(ownerClaims), identity.Suspended.Listen(ownerSuspended)},
		Invariants: []fsm.Invariant{
			{Name: "wallets and accounts belong together", Check: walletsHaveAccounts},
			{Name: "wallet statistics count the wallets", Check: statsCount},
			{Name: "one primary wallet per user and currency", Check: onePrimary},
			{Name: "no refund exceeds what was paid", Check: refundsAddUp},
			{Name: "payment requests are counted", Check: requestsCounted},
			{Name: "lines are numbered without a gap", Check: linesWhole},
		},
	}
}
