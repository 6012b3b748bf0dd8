// Package product has no code. Each folder below it holds the domains that only one payment API uses, and is named like that API's
// folder in http.
//
// A domain that a second API needs does not belong here: move it, or the part that they share, up into fsm. The domains of the
// ledger API are not here either, but in fsm/ledger, because the console and the bank files build on them. Shared code must not
// import these folders. The remaining exceptions are listed in node/tools/architecture/owners_test.go.
package product
