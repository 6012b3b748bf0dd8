// Package bankimport takes a bank's file into the books. It reads the whole file first, so a
// damaged one changes nothing. It then compares each statement with the lines that are stored,
// which says what is new, what is a repeat and what only a person can tell. Last it records the
// lines in small steps. An import that is cut short is finished by importing the file again.
//
// # New, known or doubtful
//
// A line is compared with the stored lines of its amount and currency. The three kinds of camt
// count as three formats. BAI2 counts as two: the final file of the same day (modifier 4), and
// the file of the next morning.
//
//   - It is new if the two have different customers or UETRs. In one format, it is also new if
//     their days or references differ.
//   - It is known if they have the same UETR, or the same day and reference. If one has no
//     reference, the same day and text are enough.
//   - It is doubtful if their formats differ and they have the same day. Days within a week are
//     enough if the reference or the value date is the same.
//
// Even where these rules say new or known, a line is doubtful in cases such as these.
// compare.go and restated*.go have all of them.
//
//   - The two lines look the same, but the payers' IBANs differ.
//   - Two CSV or two BAI2 files have the same day and text under different references.
//   - Two camt.054 files have the same text without a reference, or one reference with two texts.
//   - A CSV file is imported again with other columns, which make a line look new.
//   - Two statements of one day share a balance and have lines that look the same, but nothing shows
//     whether the bank has issued one again or the account has returned to that balance. See succession.go.
//   - Two lines within a week have one amount and one transaction id.
//   - The bank may have stated a stored credit or recall again, with another amount, day or customer.
//
// A doubtful debit may mean that the bank has paid a payout twice, and then raises the alarm
// payout_paid_twice. A recall that comes before its credit is booked with that credit.
//
// # Payments that staff have booked by hand
//
// Such a payment is recognised by the bank's reference and the amount. Its line is doubtful if
// the bank's date is later than that booking. A line of that amount under another reference is
// doubtful in these cases, unless it names somebody else:
//
//   - It is dated from 31 days before a partner's manual entry to 7 days after it, and no line
//     accounts for that entry.
//   - It names a customer whom staff have credited by hand in that time, or by a row that they have typed into a CSV file.
//   - It names an account of a ledger that a transaction without a line has credited from the bound account,
//     at most 31 days before the file's first day. This needs guard level 6.
//   - It may be a payout's return that was entered by hand or as an outcome. If the credit came
//     first, the outcome is refused for seven days.
//
// A line that waits becomes doubtful too, if a later file names its customer and its amount has been booked by hand meanwhile.
//
// # Withdrawn entries
//
//   - A CSV row that has failed, or was reverted or cancelled, withdraws the line with its
//     amount, its day, and its reference or else its text.
//   - A BAI2 correction (group status 3) whose balances add up withdraws the BAI2 lines of its
//     day and currency that it lacks.
//   - A BAI2 deletion (group status 2) withdraws the entries that it lists, or else all BAI2
//     lines of its day.
//
// A line is not withdrawn if the same file also has it as booked, or if the bank has reversed it
// under the same reference or UETR. Another line within 92 days may look like its reversal.
// Of that line and the withdrawal, the one that came second is doubtful.
//
// # ACH
//
// A NACHA file gives the money of its returns back, and a statement only confirms that. achanswers.go
// matches the entries of the first, and achsums.go the sums of the second.
//
// # Ids
//
// A line's id is normally the bank's reference, or NONREF without one. It gets the suffix #1 for
// a part of a batch, #reversal for the opposite direction, #withdrawn for a withdrawn entry, and
// a number such as ~17 if the id is taken.
package bankimport
