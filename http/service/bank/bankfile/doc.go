// Package bankfile writes the files in which payouts leave for a bank: pain.001, pacs.008, NACHA and CSV.
// It knows formats only. Package statement reads what comes back.
//
// The few elements of ISO 20022 that matter are declared here. The general Go library
// is deprecated, and its successors serve American schemes.
package bankfile
