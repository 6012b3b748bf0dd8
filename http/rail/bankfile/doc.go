// Package bankfile writes and reads the files that an operator exchanges with a bank:
// payouts leave as pacs.008 or CSV, statements come as camt.053, camt.054 or CSV. It
// knows formats only; what a line means for the books is decided by fsm/payment.
//
// The few elements of ISO 20022 that matter are declared here. The general Go library
// is deprecated, and its successors serve American schemes, which have no statements.
package bankfile
