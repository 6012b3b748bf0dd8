package console

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/wallet"
	"coffer/http/service/bank/bankimport"
)

// UnmatchedReason explains one reason for which a statement line is not booked. Its texts have no final full stop, because
// some pages add one.
type UnmatchedReason struct {
	Reason  string // the code that the APIs and the commands show
	Meaning string
	Remedy  string // what staff do about it
	// IsOrdinary means that the reason holds no risk, so the console shows it as a fact and not as a warning.
	IsOrdinary bool
}

const (
	findTheOwner = "Find out whose money it is, and credit it to them or return it to the payer"
	bookOrReturn = "Book the money to an open account of the customer, or return it to the payer"
)

// UnmatchedReasons has every reason that a statement line can have, the usual ones first. The console shows the entry beside
// the line, and docs/reference/unmatched-reasons.md is generated from the list.
var UnmatchedReasons = []UnmatchedReason{
	{
		Reason:     payment.NoMatch,
		IsOrdinary: true,
		Meaning:    "No reference on this line fits a payout, transaction or account",
		Remedy:     "If the books have this money already, match the line with its transactions or payouts. Otherwise book the line to an account, or return a credit to its payer",
	},
	{
		Reason:  payment.Doubtful,
		Meaning: "This line may be a duplicate of money that is booked already",
		Remedy: "Look the payment up at the bank. If another line or a manual entry has the same money, dismiss this line, because booking it would count the money twice. " +
			"If a ledger has the money in a transaction without a line, match the two. If it is other money, resolve the line as usual",
	},
	{
		Reason:  payment.Screening,
		Meaning: string(waitsForScreening),
		Remedy:  "Nobody can resolve the line meanwhile. If screening finds a possible match, a screening officer decides",
	},
	{
		Reason:     payment.NoCheckout,
		IsOrdinary: true,
		Meaning:    "No expected deposit has this line’s reference",
		Remedy:     findTheOwner,
	},
	{
		Reason:     payment.NoPartner,
		IsOrdinary: true,
		Meaning:    "The payment reference on this line is not the deposit reference of any partner",
		Remedy:     findTheOwner,
	},
	{
		Reason:     payment.NoAccount,
		IsOrdinary: true,
		Meaning:    "This line does not identify exactly one account to credit",
		Remedy:     findTheOwner,
	},
	{
		Reason:     payment.NoPayout,
		IsOrdinary: true,
		Meaning:    "This line does not refer to any payout",
		Remedy:     "If it is a bank charge or interest, book it as that. If it is a payout, a payout’s return or the sum of a batch, match it with those payouts",
	},
	{
		Reason:  payment.OtherAmount,
		Meaning: "This line’s amount differs from that of the payment that it refers to",
		Remedy: "If the line is a payout plus charges, or a return less charges, match it with the payout, even if the payout has ended. " +
			"If it is only a charge or the refund of one, book it as a charge. If it is a deposit, credit the amount that has arrived, or return it",
	},
	{
		Reason:     payment.SeveralPayees,
		IsOrdinary: true,
		Meaning:    "This line has the references of several customers, or one customer’s virtual account number with another reference",
		Remedy:     "Give each customer their share, or return the money to the payer",
	},
	{
		Reason:     payment.OwnTransfer,
		IsOrdinary: true,
		Meaning:    "This line is a transfer between two of the ledger’s own bank accounts, and Coffer has not found its other side yet",
		Remedy: "Import the other bank’s statement, and Coffer books the transfer. If that bank names no counterparty, or the two amounts differ, " +
			"book this line to the asset account of the other bank account. If the books have the transfer already, match the line with its transaction",
	},
	{
		Reason: payment.MaybeOwnTransfer,
		Meaning: "This credit has a deposit reference, but it may be money that your firm has forwarded from another of its bank accounts. " +
			"The bank names no payer’s account, and that other account has a line with this amount and reference",
		Remedy: "Look up who has paid. If it was a customer, book the line to their account. If it was your firm, match the line with the transfer’s transaction, " +
			"or book it to the asset account of the other bank account",
	},
	{
		Reason:  payment.OtherBank,
		Meaning: "This line refers to a payout that leaves from another bank account of the ledger",
		Remedy: "If it is a debit, two banks may have paid the payout, so ask both of them. " +
			"If it is a credit, the payout has gone to your own account or has come back to it, so book the line to the account that should have the money",
	},
	{
		Reason:  payment.Conflicting,
		Meaning: "This line refers to two transactions, or to a transaction and an unrelated account",
		Remedy:  "Two payers may have chosen the same id, so check who has paid. Then match the line with that payer’s transaction, or book it to their account",
	},
	{
		Reason:     ledger.ErrClosed.Code,
		IsOrdinary: true,
		Meaning:    "The account that this line refers to has been closed",
		Remedy:     bookOrReturn,
	},
	{
		Reason:     payment.WalletClosed,
		IsOrdinary: true,
		Meaning:    "The wallet or account that this line refers to has been closed",
		Remedy:     bookOrReturn,
	},
	{
		Reason:  payment.OtherCurrency,
		Meaning: "This line’s currency differs from that of the payment or account that it refers to",
		Remedy:  "Check which amount and currency the bank account has received. Then book the line to an account in that currency, or return the money to the payer",
	},
	{
		Reason:  payment.PaidBefore,
		Meaning: "The deposit that this line refers to was already paid by another payment",
		Remedy:  "Credit this payment to the customer too, or return it to the payer",
	},
	{
		Reason:  wallet.ErrDepositCap.Code,
		Meaning: "This credit would exceed the customer’s deposit limit",
		Remedy:  "Credit it by hand, which the limit does not prevent, or return it to the payer",
	},
	{
		Reason:  payment.BatchTotal,
		Meaning: "This line is the total of a batch, whose individual payments may arrive in another bank file",
		Remedy:  "Import that file first, or the money could be counted twice",
	},
	{
		Reason:  payment.ACHReturn,
		Meaning: "This credit is for ACH returns that are not imported yet, or it matches several returns",
		Remedy: "Import the bank’s returns file, which refunds the payouts. If the line is still unmatched then, match it with those payouts in a ledger, " +
			"or dismiss it in a payment API. There, first credit the return of any payout that a restore has lost to its customer",
	},
	{
		Reason:  payment.NoReturn,
		Meaning: "This credit refers to a payout, but the bank has not marked it as a return",
		Remedy:  "Ask the bank, because any payer can quote a payout’s id. If the payout has come back, match the line with it",
	},
	{
		Reason:  payment.OtherState,
		Meaning: "This line contradicts the status of the payout that it refers to. For example, that payout may have been returned already",
		Remedy:  "Ask the bank what has become of the payout. If the bank has only stated the same booking again, dismiss the line",
	},
	{
		Reason:  payment.ReturnFailed,
		Meaning: "The return of this money to the payer failed: the return was stopped, or the bank rejected it or sent it back",
		Remedy:  "Correct the payer’s details and return the money again, or book it to its owner",
	},
	{
		Reason:  payment.Recalled,
		Meaning: "The bank has taken this money back with a debit that is also unmatched",
		Remedy:  "Dismiss both lines: first this credit, and then the debit",
	},
	{
		Reason:  bankimport.Withdrawn,
		Meaning: "The bank has withdrawn an entry that an earlier statement showed as booked, and this line offsets that entry",
		Remedy:  "Confirm this with the bank, then book this line to the customer of the original entry. If that entry is still unmatched, dismiss both lines",
	},
	{
		Reason:  payment.OtherFacts,
		Meaning: "An earlier statement line had the same transaction id from the bank, but different details",
		Remedy:  "Check with the bank whether these are two payments, or one payment that it has stated with another amount",
	},
	{
		Reason:  payment.Unplanned,
		Meaning: "This line was not booked, because the booking would have differed from what was approved for the import of its file",
		Remedy:  "Import the file again, or resolve the line as usual",
	},
	{
		Reason:  payment.RefundFailed,
		Meaning: "A refund to a payment card failed, so the cardholder has not received the money",
		Remedy:  "Check in Stripe’s dashboard that the payment has not been refunded since. Then refund it there or send the money in another way, and dismiss the line",
	},
	{
		Reason:  payment.PayoutLost,
		Meaning: "This line refers to a payout that was lost when a backup was restored",
		Remedy:  "Your application must create that payout again, with the same reference",
	},
	{
		Reason:  payment.ReturnSent,
		Meaning: "This money was already returned to the payer",
		Remedy:  "The restored backup lacks that return, so return the line again, which sends no second payment",
	},
	{
		Reason:  ledger.ErrTooLarge.Code,
		Meaning: "This line’s amount, or the balance that it would lead to, is larger than Coffer can store",
		Remedy:  "Check the file with the bank, and dismiss the line if its amount is wrong",
	},

	// Coffer itself closes a line with one of these reasons.
	{
		Reason:  payment.Split,
		Meaning: "This line was split into several lines, which replace it",
		Remedy:  "Resolve any of those lines that is unmatched",
	},
	{
		Reason:  payment.ReturnedToPayer,
		Meaning: "The money is returned to the payer, and is not booked in the ledger",
		Remedy:  "Nothing needs to be done",
	},
	{
		Reason:  payment.Attached,
		Meaning: "The payout that this line refers to already had its final status, so the line was not booked",
		Remedy:  "Nothing needs to be done",
	},
}

// WhyItWaits says why a line is not booked, and what to do about it.
func WhyItWaits(reason string) string {
	known := reasonOf(reason)
	switch {
	case known.Reason == "":
		return Words(reason)
	case reason == payment.Screening: // Staff learn no more than waitsForScreening, which AwaitScreening shows too.
		return known.Meaning
	}
	return known.Meaning + ". " + known.Remedy
}

// OrdinaryRemedy says what to do about a line with an ordinary reason. It is empty for any other, whose warning has its remedy.
func OrdinaryRemedy(reason string) string {
	if known := reasonOf(reason); known.IsOrdinary {
		return known.Remedy
	}
	return ""
}

// reasonOf returns the entry of UnmatchedReasons for a code. It is zero for an unknown code.
func reasonOf(code string) UnmatchedReason {
	at := slices.IndexFunc(UnmatchedReasons, func(r UnmatchedReason) bool { return r.Reason == code })
	if at < 0 {
		return UnmatchedReason{}
	}
	return UnmatchedReasons[at]
}
