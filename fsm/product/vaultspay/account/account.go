package account

import (
	"fmt"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/serial"
	"coffer/fsm/settings"
	"coffer/store"
)

// Status says whether an account begins new payments. Facts are posted in each.
type Status string

// The states of an account. Each may follow any other.
const (
	Active  Status = "ACTIVE"
	Blocked Status = "BLOCK"
	Closed  Status = "CLOSED"
)

// Account is a holder's wallet under a number.
type Account struct {
	Number    uint64     `cbor:"1,keyasint"`
	Tenant    string     `cbor:"2,keyasint"`
	Holder    uint64     `cbor:"3,keyasint"`
	Owner     store.ID   `cbor:"4,keyasint"` // the holder as a user
	Wallet    store.ID   `cbor:"5,keyasint"`
	Currency  string     `cbor:"6,keyasint"`
	Digits    string     `cbor:"7,keyasint"` // by which banks know it: fourteen, the last a Luhn digit
	Status    Status     `cbor:"8,keyasint"`
	Primary   bool       `cbor:"9,keyasint,omitempty"` // the holder's first in its currency
	CreatedAt store.Time `cbor:"10,keyasint"`
}

const accountNumbers serial.Kind = "account"

var (
	accounts = store.NewTable("account.accounts", func(a *Account) serial.Key { return serial.KeyOf(a.Tenant, a.Number) })
	byHolder = store.AddIndex(accounts, "holder", func(a *Account) (serial.Key, bool) { return serial.KeyOf(a.Tenant, a.Holder), true })
	byDigits = store.AddUnique(accounts, "digits", func(a *Account) (store.Text, bool) { return store.Text(a.Digits), true })
	byWallet = store.AddUnique(accounts, "wallet", func(a *Account) (store.ID, bool) { return a.Wallet, true })
)

// Rejections that all who name an account share.
var (
	ErrNotFound = fsm.Reject(fsm.NotFound, "numbered_account_not_found")
	ErrInactive = fsm.Reject(fsm.Conflict, "account_not_active")
	ErrCurrency = fsm.Reject(fsm.Invalid, "currency_not_supported")
)

// Currencies are those that accounts may have. Their order is permanent: ids count them from 1.
var Currencies = []string{"USD", "AED", "EUR", "GBP", "SAR", "PKR", "INR", "KZT"}

// Get returns an account of a tenant.
func Get(r store.Reader, tenant string, number uint64) (Account, bool) {
	return accounts.Get(r, serial.KeyOf(tenant, number))
}

// All lists the accounts of a tenant.
func All(tenant string) serial.List { return accountNumbers.In(tenant) }

// OfHolder returns the accounts of a holder, closed ones too, the oldest first.
func OfHolder(r store.Reader, tenant string, holder uint64) []Account {
	list, _ := store.Collect(byHolder.Scan(r, serial.KeyOf(tenant, holder), nil), mostAccounts)
	return list
}

// Primary returns a holder's primary account in a currency.
func Primary(r store.Reader, tenant string, holder uint64, currency string) (Account, bool) {
	for _, a := range OfHolder(r, tenant, holder) {
		if a.Primary && a.Currency == currency {
			return a, true
		}
	}
	return Account{}, false
}

// OfWallet returns the account that a wallet is, in whichever tenant.
func OfWallet(r store.Reader, id store.ID) (Account, bool) { return byWallet.Get(r, id) }

// ByDigits returns the account that banks know by fourteen digits, in whichever tenant.
func ByDigits(r store.Reader, digits string) (Account, bool) {
	return byDigits.Get(r, store.Text(digits))
}

// ByIBAN returns the account behind an IBAN without spaces, in whichever tenant.
func ByIBAN(r store.Reader, iban string) (Account, bool) {
	a, ok := ByDigits(r, iban[max(0, len(iban)-14):])
	if !ok || a.IBAN(r) != iban {
		return Account{}, false
	}
	return a, true
}

// IBAN is empty while settings name no bank code.
func (a *Account) IBAN(r store.Reader) string {
	bank := settings.IBANBankCode.Of(r)
	if bank == "" {
		return ""
	}
	const country = 101400 // AE00, as ISO 13616 counts it
	national := bank + "00" + a.Digits
	number, _ := strconv.ParseUint(national, 10, 64) // nineteen digits fit
	return fmt.Sprintf("AE%02d%s", 98-(number%97*1_000_000+country)%97, national)
}

// Title is the name of the holder, encrypted unless that is the app itself.
func (a *Account) Title(r store.Reader) string {
	if h, _ := holder.Get(r, a.Tenant, a.Holder); h.Own {
		app, _ := identity.Partner(r, identity.VaultsPay, store.ID(a.Tenant))
		return strings.ReplaceAll(app.Name, ":", " ") // so it is never taken for an encrypted text
	}
	u, _ := identity.Get(r, a.Tenant, a.Owner)
	return u.Name
}

// Funds is the money of an account. Available and Held add up to what is posted.
type Funds struct {
	Available   ledger.Amount `cbor:"1,keyasint,omitempty"` // may be negative
	Held        ledger.Amount `cbor:"2,keyasint,omitempty"`
	CreditLimit ledger.Amount `cbor:"3,keyasint,omitempty"`
}

// Funds returns the money of the account.
func (a *Account) Funds(r store.Reader) Funds {
	l, _ := ledger.Get(r, a.Wallet)
	return Funds{l.Available(), l.Pending, l.CreditLimit}
}

// MaySpend is Covers without the money that the bank has recalled.
func (a *Account) MaySpend(r store.Reader, amount ledger.Amount) bool {
	l, _ := ledger.Get(r, a.Wallet)
	return l.Spendable(r) >= amount-l.CreditLimit
}

// Covers tells that so much may be spent.
func (f Funds) Covers(amount ledger.Amount) bool { return f.Available >= amount-f.CreditLimit }

// Standing is an account with all that is shown of it, at one moment.
type Standing struct {
	Account      Account `cbor:"1,keyasint"`
	Funds        Funds   `cbor:"2,keyasint"`
	Title        string  `cbor:"3,keyasint,omitempty"` // encrypted
	IBAN         string  `cbor:"4,keyasint,omitempty"`
	Transactions int64   `cbor:"5,keyasint,omitempty"`
}

// Standing returns how the account stands.
func (a *Account) Standing(r store.Reader) Standing {
	return Standing{*a, a.Funds(r), a.Title(r), a.IBAN(r), int64(a.Transactions().Len(r))}
}

// WithLuhn appends the check digit of ISO/IEC 7812 to decimal digits.
func WithLuhn(digits string) string {
	sum := 0
	for i := range len(digits) {
		weighted := int(digits[len(digits)-1-i]-'0') * (2 - i%2)
		sum += weighted/10 + weighted%10
	}
	return digits + strconv.Itoa(sum*9%10)
}
