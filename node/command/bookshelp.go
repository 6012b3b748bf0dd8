package command

// Help says what all reports have in common, and how those from an export differ.
func (booksCommand) Help() string {
	return `A report shows the books as they stood when it began. JSON has amounts in minor units, such as cents, and all other formats have decimals.
The trial balance shows debits as positive. The income statement and the balance sheet show each amount as positive on the account's normal side.

Qash, VaultsPay and MyPayVerse keep their customers' money in one ledger for each partner. A report on the ledger qash, vaultspay or mypayverse leaves those out, and names them in a warning.

With --snapshot, a report reads all entries of the export up to four times, and keeps the accounts in memory. It differs from a node's report in these ways:

  - It has no descriptions. For a built-in ledger it shows the kind of each entry instead.
  - It knows only the accounts and ledgers that an entry names.
  - Erased entries of the payment APIs have no rows. Their amounts count in the opening balance of every period.
  - A wallet whose id contains wal_ belongs to AEVION. Any other wallet belongs to the ledger with whose accounts its entries connect it, or else to the ledger _unknown.
  - A statement without --to ends on the day of the export.
  - The exit code 2 means either a wrong flag or a bad signature. Run coffer verify snapshot to tell which.`
}

// Help describes the formats of a statement.
func (statementCommand) Help() string {
	return `A positive amount raises the holder's balance. The statement of a past period is the same file every time, as long as its transactions stay the same.
If the period is not over, the statement ends at the present moment, and says so.

A PDF has A4 pages, at most 1,000 of them, and at most 10,000 lines. It prints Latin, Cyrillic, Greek, Armenian, Georgian, Hebrew, Arabic, Chinese, Japanese and Korean.
Any other character is printed as its code, such as U+1F355.

A camt.053 file has the version .001.08, and CRDT raises the balance. The account's name serves as its id, and is shortened with a hash if it has more than 34 characters.
A reference of more than 35 characters goes into AddtlTxInf. The currency must have three letters and at most 5 decimals, and an amount at most 18 digits.`
}

// Help describes the formats of a journal.
func (journalCommand) Help() string {
	return `A CSV has one row for each account of a transaction, with the net amount of that account. So a transaction that changes no balance has no row.
A text that a spreadsheet would take for a formula gets an apostrophe in front.

The format hledger begins with the opening balances, dated the day before the period. It puts each text on one line, and replaces semicolons with commas.

The format audit has these further columns:

  - record: line for one account of a transaction. After the lines come a total for each currency, and then end. A file without end was cut off.
    With --snapshot, a row erased counts the erased entries of the payment APIs, whatever their period.
  - number, line: the number of the transaction in this file, and of the line in the transaction. Both count from 1 without gaps, by value date and then in the order of booking.
  - transaction, entry: the permanent ids of the transaction and of its entry in the hash chain.
  - booked_at, value_date: when it was booked, in UTC, and the day for which it counts.
  - source, maker, approver: who booked it, and the second person who approved it. They are empty for an erased entry of a payment API.
  - reverses: the transaction that it reverses or refunds.
  - forced: true if it was booked with force.
  - total_transactions, total_lines, total_debit, total_credit: the control totals. A transaction counts in the total of each of its currencies, and once in end.
  - bank_statement, bank_reference, bank_date: the statement line that booked it or was matched with it. Several lines are separated by |, and a | of the bank's own is written \|.
    With --snapshot, they are empty for a line that was cleared before release 0.6.

The source is one of these:

  - api: an application. The maker is the id of its key, or the name of a service such as stripe.
  - customer: a user who has signed in, with an id that begins with usr_.
  - staff: a person with a role, with usr_, or the operator of a payment API with a token, with opr_.
  - operator: a person at the command line, with opr_.
  - import: coffer ledger import. The maker is the operator who ran it.
  - bank: a bank's file or a card provider's receipt. The maker is who uploaded, imported or accepted the file, and the approver is who approved that.
    For a file that nobody had to accept, the maker is the bank connection, which has an id of its own, with opr_.
  - system: the cluster itself, also for an opening balance and after the decision on a screening case. There is no maker.`
}

// Help says what the proof of a balance reveals.
func (proofCommand) Help() string {
	return `Every account that existed at the closing has a proof. The proof shows how many accounts the ledger had, and this account's position among them in the order of
their names. It reveals no other name or amount.`
}

// Help explains the figures and the reconciling items.
func (safeguardingCommand) Help() string {
	return `The report has a row for each currency of a ledger, or of a payment API's bank account. A payment API counts together with its partners, and APIs that share a bank account
count together, as in aevion+qash. The figures are:

  - bank: the closing balance of a statement that ends on the day. On a day between two statements, such as a Sunday, it is the last closing balance plus the lines
    booked since. That needs proof: no statement is missing, and the next one opens with that closing balance or the lines lead to its own. Unless the statements have
    consecutive numbers, at most five days in a row may lack one. Without proof, bank and difference are unknown (null in JSON).
  - carriedFrom: the day of that last closing balance, if bank is carried over from it.
  - books (in JSON, for the ledger API): the balance of the account that mirrors the bank account.
  - owed: all liabilities above zero, such as wallets, open payouts and returns, escrow, suspense and partners' balances.
    For the ledger API, only those that coffer payment bind --safeguard has named.
  - own: capital, fees, exchange and interest, less the charges of the bank and of Stripe, and less what customers owe. For the ledger API, books less owed.
  - behindUsdc (for Qash): the dollars of own that must stay at the bank because they cover USDC.
  - behindExchange (for Qash): the part of owed that customers have paid for another currency, which still lacks cover.
  - unmatched: the unmatched statement lines up to that day, credits less debits.
  - inTransit: other money that only the bank had booked by then, less what only the books had.
  - difference: bank less owed, own, unmatched and inTransit.
  - shortfall: how far the money at the bank fell short of owed plus the unmatched credits. It is unknown if the bank has stated nothing in the currency.
  - shortfallNow: the shortfall at the present moment.
  - bankAccounts: the figures of each bank account, if a ledger has several or one with its own money. The ledger's bank, books, unmatched, inTransit and difference
    are then the sums over the accounts that hold customers' money. Without --date, the report is of the last day that the statements of all these have reached.

The report lists up to 200 reconciling items for each bank account and figure. Their kinds are:

  - waiting (in unmatched): an unmatched line. Possible duplicates are left out if the bank's balance agrees without them.
  - bank_only (in transit): a line that was imported or resolved on a later day. A line without a date counts from the day of its import.
  - books_only (in transit): a deposit, payout or return that was confirmed before the bank booked it. For the ledger API, also a transaction on the bank's account that has no
    statement line, unless it is reversed or older than the first statement.
  - own_transfer (in transit): one side of a transfer between a ledger's bank accounts. A line whose other side is missing for more than 10 days counts as waiting.
  - at_stripe (in transit): Stripe's balance and its payouts under way, as a negative amount.
  - paid_otherwise (in transit): VaultsPay's card payments and VirtuOZ's manual debits, which have left the wallets but not yet the bank.
  - dismissed (in difference): a line that was dismissed although the books lack its money.
  - overdue (in difference): money that was in transit for more than 14 days, and has no statement line.

In production, the table cover shows the present cover of each currency in which no bank has stated a balance, unless statement lines cover it all:

  - owed: all liabilities above zero, and the unmatched credits.
  - onChain: what the blockchains have shown to come in, less what went out. The report does not ask them for balances.
  - inDollars: Qash's USDC that is covered at par by dollars at the bank which are owed to nobody else. If the dollars do not suffice, USDC has a shortfall.
  - byHand: deposits that staff have confirmed in the last seven days, and that have no statement line yet.
  - uncovered: the rest, unless statement lines cover it or it is a shortfall already.

The sandbox's play money is never counted as owed. The CSV omits the date, the reconciling items, bankAccounts, behindUsdc, behindExchange and cover.`
}
