package command

// Help says what each file of an export proves, and what older exports leave open.
func (verifySnapshotCommand) Help() string {
	return `The report names the installation, the date, the period and each ledger with its totals, and says what was proved and what is not covered.
Its last line is the verdict. With --pdf it is also written as a PDF, whatever the verdict. An existing file is never replaced.

Each part of the export proves one thing:

  - checkpoint: the company stands behind exactly this history. A witness's cosignature adds that this history continues
    every history that the witness has cosigned.
  - tile/: the entries are complete and in order.
  - openings/: the accounts and amounts are those that were recorded.
  - balances.jsonl and seal-key: the balances follow from the postings, and sum to zero in each currency.
  - accounts.jsonl: an account of a payment API that had a balance at a seal still has the same owner.
  - closings.jsonl and calendar.jsonl: each closing recorded the balances that the postings give.
  - manifest: the company handed over these files.

Exports, backups, receipts and pins of all earlier releases still verify, but prove less: see docs/release-notes.md.
What an older seal does not cover, the next seal covers as it is then. An entry of the ledger API that lacks its content is
refused in an export of any release.`
}

// Help says how the verification of a node relates to the others, and how to read its report.
func (verifyNodeCommand) Help() string {
	return `This command, coffer backup verify and coffer backup restore apply the same rules to the books as coffer verify snapshot.
Because they have the whole database, they also check its indexes, its consistency rules and the audit log.

With --policy, the exit code is 2 or 3 unless the entries are those of a checkpoint that your keys and witnesses have
signed. The report names the entries after that checkpoint as not covered.

The report also names each table that differs from the latest signed seal, whether by later business or by tampering. If
entries follow that seal, it warns that later changes to the other tables may have been undone.

coffer backup verify prints its verdict to standard error, and its JSON report to standard output.`
}
