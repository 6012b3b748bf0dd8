// Package dev is what coffer dev adds to a node: the tour, the credentials of --try, a cluster on one machine, and the test clock and
// test bank. The first three use a node from outside, through its API and its admin socket. Package node has their entry points, and
// the folder sample has the sample company.
package dev
