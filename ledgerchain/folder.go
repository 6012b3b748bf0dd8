// # What belongs here
//
// The formats that an outsider needs in order to check the history belong in this folder: entries, hashes, proofs and signatures.
// The folder rules has the arithmetic by which every verification derives balances from entries.
//
// Accounts, postings and their limits do not belong here, but in fsm/ledger. Code that keeps a signing key belongs in node/keyring,
// and code that reads an auditor's files in snapshot/audit.
package ledgerchain
