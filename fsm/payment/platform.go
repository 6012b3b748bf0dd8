package payment

import (
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/settings"
)

// platform is one row of the table banks in rail.go. It holds everything in which the bank account of one payment API
// differs from those of the others, so the rest of this package never asks for an API by name.
// No column may be left at its zero value, which is how a test finds one that was forgotten.
type platform struct {
	tenant string
	// account is the setting that names the bank account.
	account settings.BankOf
	// messagePrefix begins the MsgId of each file for the bank. Released files have it, so it never changes.
	messagePrefix string
	// currencies are those in which partners have settlement balances.
	currencies []string

	payee       payeeKind
	payersQuote referenceKind
	payouts     payoutOrigin

	// staffTenant is the tenant whose users clear the unmatched lines of the bank account. They need one of the
	// clearingRoles.
	staffTenant   string
	clearingRoles []string
	clearingTakes clearingRule
	ownPayouts    ownPayoutRule
}

// noSettlement is the value of platform.currencies for a platform that has no partners, or whose partners do not pay in.
var noSettlement = []string{}

// payeeKind says what staff name when they credit a bank line to somebody, or take it from somebody.
type payeeKind uint8

const (
	aWallet          payeeKind = iota + 1 // This package books the money itself.
	aNumberedAccount                      // The API's domain books it, through the hooks for arrivals and debits.
	aCustomer                             // The API's domain books it too, and opens the customer's wallet if there is none.
	aPartner                              // The money goes to the partner's settlement balance.
)

// referenceKind says what a payer writes on a transfer, so that an import finds the payee.
type referenceKind uint8

const (
	walletsReference   referenceKind = iota + 1 // A checkout or a wallet has the reference, and this package keeps it.
	accountNumber                               // Each account has a number of its own.
	customersReference                          // Each customer has one reference for all transfers, which the API's domain keeps.
	partnersReference                           // The reference ends in the number of a partner.
)

// payoutOrigin says who orders the payouts of a platform.
type payoutOrigin uint8

const (
	byCustomers payoutOrigin = iota + 1 // Their ids begin with "po".
	byPartners                          // Their ids begin with "pay", and the partner finds each by its reference.
)

// clearingRule says when it takes two members of staff to clear a bank line. Taking a customer's money always does.
type clearingRule uint8

const (
	alwaysTwo clearingRule = iota + 1
	twoUnderDualControl
)

// ownPayoutRule says whether members of staff may end a payout that is their own, by matching a bank line with it.
type ownPayoutRule uint8

const (
	staffAreNoCustomers ownPayoutRule = iota + 1
	refusedUnderFourEyes
	alwaysRefused
)

// otherTenant is the row used for a tenant that is not a platform, such as a ledger or a partner. It has none of the traits
// of a platform, and no clearing roles, so nobody can clear its lines with ClearLine.
var otherTenant = platform{staffTenant: identity.AEVION}

// platformOf returns the row of a tenant, or otherTenant. It does not look for the platform of a partner.
func platformOf(tenant string) *platform {
	for i := range banks {
		if banks[i].tenant == tenant {
			return &banks[i]
		}
	}
	return &otherTenant
}

// Clearers returns who may clear the lines of a tenant's bank account: those users of the tenant named by home who have one
// of the roles. The roles are empty if the tenant is not a platform with a bank account.
func Clearers(tenant string) (home string, roles []string) {
	p := platformOf(tenant)
	return p.staffTenant, slices.Clone(p.clearingRoles)
}
