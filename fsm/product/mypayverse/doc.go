// Package mypayverse has no code. The folders below it are the domains that only the MyPayVerse API uses: who may act for a business
// (access), its addresses, deposits and payouts on an EVM chain (hotwallet), and the commands with which people and keys ask for
// those (treasury).
//
// Code that talks to a blockchain node or holds a private key does not belong here, but in http/service/evm. Routes are in
// http/mypayverse.
package mypayverse
