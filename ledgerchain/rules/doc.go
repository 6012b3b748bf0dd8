// Package rules derives the books from the entries of a hash chain: the chart, the balances, the closed periods,
// the seals, the refunds and the erasures. It compares them with what a snapshot or a state says. Every command that
// verifies uses these rules, so none accepts what another refuses.
//
// The caller checks hashes and signatures. It reads each entry with Entry.Read, on any core, and hands the
// entries to Books.Add in their order. Memory grows with the accounts and the refunded
// transactions, and not with the other postings.
package rules
