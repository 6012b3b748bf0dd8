// Package bank has no code. The folders below it handle what travels between Coffer and a bank. Package statement parses the bank's
// files, and bankimport turns them into commands. Package bankexport chooses the payouts of a batch, and bankfile writes their file.
// Package banklink sends and fetches files by itself, and payee has the fields with which a request describes a payee.
//
// What a statement's line does to the books, and whether a payout may leave, is not decided here but in fsm/payment. The console's
// pages about banks are in http/console/bank.
package bank
