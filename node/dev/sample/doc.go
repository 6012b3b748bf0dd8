// Package sample is the invented marketplace of coffer dev --sample. It plays three months of business on a new node, through the
// ledger API, the admin socket, the test bank and the commands of staff, and prints the screen with which make run ends.
//
// The time of a node's state never goes back. So the node starts with a Clock that is three months late, and the load moves that
// clock forward until it shows the real time. That is why only a new data directory can get the sample.
package sample
