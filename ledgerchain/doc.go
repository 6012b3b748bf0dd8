// Package ledgerchain also fixes the formats that an auditor's own software must read. Checkpoints, tiles, receipts and
// policies have the formats of C2SP (https://c2sp.org). The others follow here.
//
// # Entries of the ledger API
//
// The ledger API writes two kinds of entries. Descriptions and metadata are in neither.
//
//   - account-open has the id of a new account in "account", with its "ledger", "name", "type", currency and "decimals".
//     It moves nothing.
//   - posting has a transaction, with its legs in "postings" and its value "date", which can be earlier than the time of
//     the entry. It may also have a "reference", the transaction that it "reverses" as a whole or "refunds" in part, the
//     "hold" that it captures, or the payout whose fee it books or gives back, in "feeOf".
//
// A leg is an account's id and its net amount, which is its credits less its debits. In a transaction with several
// currencies, a leg's third element is its currency, and the legs of each currency sum to zero.
//
// From version 5 on, every entry also says who acted, in the private members "source", "maker" and "approver". The maker is
// left out where it is the entry's "actor".
//
// # The proof of a closing balance
//
// A [BalanceProof] is JSON. Its "receipt" is the receipt of an entry of the kind period-close and the module audit, whose
// private members are "ledger", "through", "accounts" and "root". Its "path" leads from the leaf "index" to that root, in an
// RFC 6962 tree with one leaf for each of the accounts, in the order of their names. The data of a leaf is the 16 bytes of
// "salt", followed by this JSON without spaces:
//
//	{"account":…,"balance":…,"currency":…,"decimals":…,"ledger":…,"through":…}
package ledgerchain
