package payee

import (
	"coffer/fsm/money"
	"coffer/fsm/payment"
)

// The words of the APIs for a payout's speed, and for the account and its holder. The first of each is the default.
const (
	standard = "standard"
	checking = "checking"
	savings  = "savings"
	person   = "person"
	business = "business"
)

// ReadSpeed returns the speed that a request has named, or the standard one.
func ReadSpeed(word string) payment.Speed {
	if word == standard {
		return payment.Standard
	}
	return payment.Speed(word)
}

// ShowSpeed returns the word for a speed.
func ShowSpeed(s payment.Speed) string {
	if s == payment.Standard {
		return standard
	}
	return string(s)
}

// WithTypes returns an account with the type of the account and that of its holder as a request has named them.
func WithTypes(to payment.BankAccount, accountType, holderType string) payment.BankAccount {
	to.Savings = accountType == savings
	to.Business = holderType == business
	return to
}

// TypesOf returns the words for the type of an account and that of its holder. Both are empty where they are the
// defaults and the bank is not in the US, because only ACH asks for them.
func TypesOf(to payment.BankAccount) (accountType, holderType string) {
	if !to.Savings && !to.Business && !money.IsRoutingNumber(to.BankCode) {
		return "", ""
	}
	accountType, holderType = checking, person
	if to.Savings {
		accountType = savings
	}
	if to.Business {
		holderType = business
	}
	return accountType, holderType
}
