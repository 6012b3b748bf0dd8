package command

// Help describes the files that an import reads.
func (ledgerImportCommand) Help() string {
	return `The header decides what a file is. Every file has the columns account (or name) and currency. To open a missing account, one of its rows needs a type.
The columns overdraft and ceiling are optional, and hold an amount or unlimited. Define a currency of your own first, with coffer ledger currency.

  - A file of accounts has no further columns.
  - Opening balances have a date, unless you give --date, and one of three forms of the amount: balance, which is positive on the account's normal side; debit and credit;
    or closing, in which debits are positive.
  - A journal has date, debit and credit, and transaction or reference or both. A description is optional. The rows of a transaction may stand anywhere in the file.
    If their descriptions differ, the transaction gets the first in the alphabet.

A time with a zone is converted to the ledger's time zone. Without a zone, or with an ambiguous one such as CST, the day counts as it is written.
An import books in steps. If it is interrupted, the finished steps stay booked, and running it again books the rest.

The reference of each transaction keeps it from being booked twice:

  - A transaction without a reference gets import: and its value of transaction.
  - An opening balance gets opening: and its account, so each account can have only one.
  - A transaction with more than 256 accounts is booked in parts against equity:import:CURRENCY. The later parts add #2, #3 and so on to the reference.
  - An id that has lost leading zeros or gained separators in a spreadsheet still counts as the same. Any other change, as from 1.10 to 1.1, names a new transaction.

The CSV of hledger is translated like this:

  - A name with spaces or other letters gets Latin letters and dashes, and the old name goes into metadata.name. Two accounts whose names become the same are refused,
    also across journals. If only the later journal's name was changed, the import cannot tell, and warns.
  - An account with several commodities becomes one account for each. The earliest commodity keeps the name, and each other gets a subaccount, such as assets:broker:EUR.
  - A virtual posting becomes a posting. If it has no other side, it is booked against equity:virtual:CURRENCY.
  - Comments, tags, code, status and second date become metadata. A posting with a date of its own gets the date of its transaction.

To copy a ledger from another Coffer, import the file of coffer books journal --format copy into a new ledger. The import places its holds first, then books
the journal, and at last closes the accounts and the period that were closed. A hold without a reference gets import: and its old id.

If you have only an auditor's export, import its trial balance as CSV with --only-accounts, and then its journal as CSV. That way loses holds, metadata, accounts without transactions,
overdrafts and ceilings. Frozen and closed accounts arrive open, so freeze them before you hand out a key. A reversed transaction can be reversed a second time.
Both ways drop an apostrophe that stands before a formula in a reference or a description.`
}
