// # Stale requests
//
// A new request is tried once without keeping the result, and its effects are stored as its card, which users know as the
// approval preview. The approval compares what the command does now with the card. It is refused with [ErrStale], and keeps
// nothing, in two cases:
//
//   - The command would now post or change something else, or a fact on the card has changed.
//   - Another transaction has moved the same amount between the same two accounts since the request. Two statement lines count
//     as different money, and so do two entries with different typed references. A line and a typed entry may be the same money.
//
// The preview of a ledger's statement line also warns of a transaction without a line that has the line's amount, or that has
// moved the same liability account by any amount. An equal deposit of another customer is only named. The preview of a credit by
// hand warns of a statement line of the last 31 days that has credited the same amount to that customer.
//
// Once a statement line is imported, staff should book that line and make no entry by hand. A second payment of the same amount
// is credited by its own statement line.
//
// Every request is compared with its card, whether it comes from the console, from an operator or from a payment API's route.
//
// The APIs show a withdrawn or renewed request as expired.
//
// # Bank files
//
// A large file is imported in steps, so its approval holds line by line. A line books exactly what the preview says, or stays
// unmatched as not_as_approved. That happens, for example, to the return of a payout whose debit was in another file that was
// still pending approval. In that case a row of a CSV of outcomes is left out, and importing the file again makes a new preview
// for it. A rejection in a status report puts its payout in doubt.
package approval
