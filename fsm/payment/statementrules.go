// # Lines that staff resolve in a payment API
//
//	action                  debit          credit
//	credit                  funding        the customer
//	take from a customer    the customer   payout, or funding at Qash
//	return, when approved   bank           returning
//	return, when it ends    returning      bank
//	charge                  bank-charges   bank
//	interest received       bank           interest-earned
//	interest paid           interest-paid  bank
//	capital                 bank           capital
//
// The refund of a charge and a drawing of capital swap the sides. A match posts what the payout's own debit or return would,
// and the rest as a charge, which may be at most half of the line. Taking more than a customer has leaves a negative balance,
// or a flagged receivable at VirtuOZ. A debit that names an open payout cannot be taken, because the payout has the
// customer's money already.
//
// A debit can be split into payouts and further amounts, such as a payout that a restore has lost. Each further amount, and
// any rest, becomes an unmatched line with a reference such as B-77#2, which can be split again. Staff name a batch by its number or its
// MsgId, and a payout by its id. At AEVION and VirtuOZ, nobody requests or approves a split that has a payout of their own.
//
// Staff who credit a line to a customer, or take it from one, can book a difference as a charge. The rest of a batch's debit
// stays unmatched as a line of its own. If a recall is booked while its credit is still unmatched, booking that credit as a
// charge takes only the recalled part.
//
// # How a recall finds its credit
//
// The credit is looked for by UETR, bank reference, transaction id or end-to-end id. An end-to-end id of up to four digits
// counts only together with the amount. A recall may take a part of the credit, or have charges of up to half on top. If
// several credits fit equally, the recall counts for all of them, whatever their age. If none fits, its deposit reference
// names the account.
//
// An unmarked debit counts as a recall if it has the deposit reference and the amount of an earlier credit. For a credit of
// the last 31 days, the debit may be up to half smaller or larger. A recall that may be a repeat withholds its amount, and
// one whose credit earlier recalls have used up withholds nothing. A closed wallet passes even withheld money on to its
// owner's open wallet.
//
// # A payout counts once
//
// [Unmatched.CheckNotPayout] refuses to book these lines to a payout's customer:
//
//   - A debit of 90 to 150 % of a payout that awaits its debit, or of its batch. Staff split it into its payouts.
//   - A further debit or return that names the payout. Staff dismiss it if the bank has only stated a booking again.
//   - A credit that names the payout, or a marked return of more than half of it within 31 days. Staff match the two.
//   - A credit that may be a return which staff or a file of outcomes have booked. Staff dismiss it, or match it in a ledger.
//   - A credit for ACH returns that is at least as large as one of the customer's ACH payouts of any age.
//
// A payout that people have ended awaits its line for 31 days. A line is compared with at most 500 ended payouts of its
// customer. With more, it counts as one of theirs.
package payment
