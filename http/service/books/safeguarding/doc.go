// Package safeguarding compares the balance that a bank has stated with what the books owe, and names each
// item between the two. Whatever no item explains is the difference. Whatever the bank holds less than is owed is
// the shortfall, however well it is explained. coffer books safeguarding --help defines the figures and the kinds of items.
//
// A statement line counts once, even if several APIs share the bank account and each has imported it. The sandbox's play
// money is held by nobody, so it is deducted from what is owed, and any remainder from the company's own money.
//
// # Days without a statement
//
// A day between two stated days has a balance if the statements prove it. That balance is the last closing balance plus the
// lines booked through that day. A line counts on the day that the bank has first reported for it, as in all other figures.
// The proof has two parts:
//
//   - No statement is missing. Either one statement covers all days in between, or [payment.Gaps] finds no gap in any
//     format. Unless the sequence numbers are consecutive, at most five days may then lack a statement.
//   - The lines are complete. Either the next statement opens with the last closing balance and no line falls on or before
//     the day, or the lines lead exactly from one closing balance to the next. The latter needs no opening balance.
//     Possible repeats count if the sum needs all of them, and are left out if it needs none.
//
// Nothing is carried past the last statement, except for a retired bank account. The alarm never rests on a balance that was carried over.
//
// # What the bank holds now
//
// The present shortfall starts from the last closing balance, or from 0 if there is none, and adds the statement lines of
// later days. These rules apply:
//
//   - A deposit or payout that staff have confirmed counts as booked by the bank until a statement gives the closing balance
//     of its day. So does the debit of a payout whose return was imported before that debit.
//   - An unmatched credit counts as owed, because it is its payer's money.
//   - A payout is no longer owed from the day on which the bank paid it.
//   - Among the possible repeats after the last statement, debits count and credits do not.
//   - For Qash's USDC, the statements in dollars count.
//
// # Several bank accounts
//
// Each bank account of a ledger is compared with its own asset accounts, so no difference hides in a sum. What is owed is
// the ledger's. It is compared with the sum of what the accounts for customers hold, in which an overdraft counts as zero.
//
// A transfer between them is never assumed to be booked by a bank, as a confirmed deposit is. Each bank's balance follows
// its lines, and is then corrected in two ways:
//
//   - A debit towards another account for customers counts at the receiver, until it arrives or comes back, and for at most
//     [payment.TransferDays]. The debit must be matched with the transfer, or name the receiver. It does not count while a
//     statement of the receiver is missing that may have the credit, because a later closing balance would include it.
//   - Money that a sender's bank has not debited yet no longer counts there once it has arrived. If it goes to an own
//     account or into another currency, it stops counting as soon as the books have the transfer.
//
// The two lines of a transfer need not share a transaction. They may both be unmatched because of a charge, or be booked
// through a clearing account. So the package also pairs lines by their counterparties, amounts and days.
//
// # Exchanges
//
// An exchange happens only in the books, so the bank still holds the currency that the customer has sold. The books call
// that money revenue. As long as the bought currency lacks cover, the report counts it as owed instead. No shortfall
// includes it, because the bought currency already shows the same debt as its own shortfall, or as uncovered.
//
// # Dismissed lines
//
// A dismissed line counts towards the difference from the day on which the bank booked it, unless the books have its money
// already. That is so in these cases:
//
//   - It belongs to a payment that has no other statement line. It must name that payment, or have its amount and a date
//     within 14 days of it.
//   - It is the sum of a batch's payouts that have no other statement line. For a ledger of the ledger API, it may also be
//     the sum of such payouts in one CSV of outcomes.
//   - It settles what was paid otherwise, as a card network's debit does.
//   - It is Stripe's payout, or a possible repeat that the bank's balance does not include.
//
// A card network's line becomes a possible repeat if a notice, or a payout's return that staff have entered by hand, has the
// same amount. A dismissed possible repeat settles what was paid otherwise only if it is a credit that names nobody, and
// another line of its format has that notice's reference or names that payout. So staff dismiss the network's credit, and
// import the statement that has the other booking. Any other dismissed possible repeat settles nothing, because the network's
// debit looks like a second debit that was dismissed by mistake. Its amount then stays in transit and, with the opposite
// sign, in the difference, until the line is reopened. While such a line stays unmatched, later statements may end the doubt,
// unless it was reopened.
//
// # Without the archive
//
// While the archive cannot be read, a ledger's archived transactions without a statement line count as one sum for each
// day, whose reference says so. Such a sum may match no dismissed line.
package safeguarding
