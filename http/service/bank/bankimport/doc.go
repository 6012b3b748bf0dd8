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
// # Several statements on one day
//
// An account can return to an earlier balance, for example when a customer pays in, withdraws the
// money, and pays it in again. The first and the third statement then have equal balances and lines
// that look the same, just like a statement that the bank has issued again. Such a line is judged so:
//
//   - If the statements have rising numbers, and those between lead from one to the other without a
//     gap, the line is new money. It is booked if it has a bank reference of its own, and is doubtful otherwise.
//   - If they have the same number, it is known, even under a new bank reference. It is doubtful
//     instead if a third statement with that number, imported before, leads back to the opening balance.
//   - If they have different numbers or none, it is known under the same bank reference or UETR, and
//     doubtful under another bank reference.
//   - Without any reference, it is doubtful if a statement between the two is missing or leads back to
//     the opening balance. Otherwise it is known.
//
// A statement that the bank marks as a copy proves no new money. BAI2 statements have no numbers, and
// the number 0 counts as none. Most banks repeat the whole day in each camt.052 report, so a line in
// a report that has grown is known unless the reports between lead back.
//
// # Parts, reversals and corrections
//
// Each part of a batch entry, and each included charge, is a line of its own. If the parts do not add
// up, the whole entry stays unmatched. No line of a CSV file counts as a reversal, because any payer
// can write such a text. The new lines of a BAI2 correction are doubtful.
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
//     at most 31 days before the file's first day.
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
// A withdrawal stays if a later file has the entry as booked again. If it is a debit and staff dismiss
// it, it counts as a shortfall until a statement gives the balance of its day or of a later day. The
// closing balance of a deleted BAI2 group is kept, and shows as a difference until another is imported.
//
// # Payouts
//
// A line names a payout by the 32 digits of its id, or by at least the first 16. A camt file marks a
// return by RvslInd, by RtrInf, or by a transaction code with RRTN, RPCR, ARET or NRTI. A debit of less
// than nine tenths of the payout is a charge, and does not raise payout_paid_twice. A CSV statement may
// show a rejected payout as a plain credit to its owner. That credit is doubtful, and if it comes before
// the rejection, the rejection leaves the payout in doubt.
//
// The debit of a whole batch needs the batch's complete MsgId, for which the 16 characters of a reference
// in MT940 are often too few. It stays unmatched if a restore has lost payouts of that batch.
//
// # ACH
//
// A NACHA file gives the money of its returns back, and a statement only confirms that. achanswers.go
// matches the entries of the first. Of the second, achnames.go reads the identification numbers, achways.go
// lists what a debit may be for, and achmatching.go and achcover.go decide among those ways.
//
//   - A return matches its payout by identification number and amount, or within 120 days by trace
//     number, account and amount. The money comes back on the day of the import.
//   - A return moves no money if its credit may be booked already. That is so if a line within seven days
//     of the file has brought the payout's amount to its owner, or if people have booked a credit for
//     returns without naming a payout.
//   - A notification of change bars the old routing number, account number and account type together. They
//     are compared exactly, because a correction may only add zeros or change the type. The repeat of an
//     earlier order still gets its answer. Only another notification that names the old details frees
//     them. A corrected routing number with a wrong check digit bars nothing. After ten answers for one
//     payout, a further notification only raises the alarm ach_return_unclear.
//   - The 15 digits of an identification number name a payout on any line that has its amount.
//   - A credit with the type code 168 or 257 is attached to the return that its text names, to the only
//     return of its amount, or to the only file of returns with its sum. That file must be dated within
//     seven days of the credit. The type codes 142, 169 and 261 count too if the line has the identification
//     number, or if it names no customer and its text begins with ACH RETURN or ACH REJECT.
//   - A credit that fits several returns stays unmatched until each of them has a credit. If naming its
//     payout gets line_mismatch, another credit of the same amount may be attached to that payout, so name
//     the other return of that amount.
//   - Such a credit has no payer, so it cannot be returned, and no screening officer can block or reject
//     it. Screening keeps people from resolving it, but a file of returns ends its wait in spite of a case.
//
// # ACH debits that name no payout
//
// Such a debit has the type code 447 or 466, or the company id in its text. It is dated from the day on
// which its file was made to 31 days after the file is due. It may be for any of these:
//
//   - A file, a day of a file, or an inner batch, with or without the payouts that the bank has rejected.
//   - Two files, a run of files that follow each other, or all that is due on one day, likewise.
//   - One of those less returns: those of one file of returns, of one day, or of one file of payouts so far.
//     The debit then gets a credit as its part for each return.
//   - One payout of a file. This settles the payout only once each payout of its inner batch has such a debit.
//   - A file, or the files of one day, less one payout whose return or reject is not imported yet. This settles nothing.
//
// Debits settle payouts only if together they pay every payout that any of them may be for. So two debits
// of one amount settle two files of that sum when both are there, the earlier debit the file that is due first.
// A debit with the type code 451 and without the company id may be another company's. It counts only if its text
// names nobody else (achforeign.go), up to seven days after its file is due, and if no further debit could be for
// the same payouts. achtiming.go learns from the last files whether the bank debits before a file is due, and
// weighs the ways in which a debit would be early. At a bank that nets returns, debits are matched once they balance
// with all that is open (achbalance.go). Any other match there waits for the statement of the next day.
//
// Every import ends by trying the debits that wait, so the order of the files makes no difference. It leaves out
// those that are doubtful, reopened, withdrawn or reversed. A dry run does the same with what it would have
// stored (achdryrun.go), so the plan on which two people agree has these debits too.
//
// # Ids
//
// A line's id is normally the bank's reference, or NONREF without one. It gets the suffix #1 for
// a part of a batch, #reversal for the opposite direction, #withdrawn for a withdrawn entry, and
// a number such as ~17 if the id is taken.
//
// # What is stored
//
// The account, dates, amount and bank references of a line are stored in the clear. The other party's
// name and account, the text and the UETR are encrypted under the installation's key.
//
// # Cost
//
// Separate notices for one amount and day are all compared with each other, and so are the credits of
// two files that agree in amount, day and customer, or name no customer. Twice as many such lines
// therefore take four times as long.
//
// The following figures are for one camt.053 whose credits all name a partner. Each was timed once with
// coffer payment import against one node under coffer serve, on two cores of a 2.1 GHz Xeon, while a client
// wrote twice a second. Memory is the node's highest anonymous memory above that at its start.
//
//	lines     file    import  memory   slowest write  the same file again
//	10,000    5 MB    3.4 s   72 MiB   0.08 s         1.2 s, 84 MiB
//	100,000   55 MB   44 s    176 MiB  0.24 s         12 s, 212 MiB
//
// A file with 4,000 separate notices for one amount and day takes 9 s. Two files with 5,000 credits each
// that agree in amount, day and customer take 10 s.
package bankimport
