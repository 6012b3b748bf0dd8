package book

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/store"
)

// Currency is a unit that a ledger has defined for itself.
type Currency struct {
	Ledger   string `cbor:"1,keyasint,omitempty"`
	Code     string `cbor:"2,keyasint"`
	Decimals int64  `cbor:"3,keyasint,omitempty"`
}

type nameKey = store.Pair[store.Text, store.Text]

func nameIn(name, text string) nameKey { return store.PairOf(store.Text(name), store.Text(text)) }

var currencies = store.NewTable("book.currencies", func(c *Currency) nameKey { return nameIn(c.Ledger, c.Code) }).Since(2)

// Rejections of currencies.
var (
	ErrCurrencyExists  = fsm.Reject(fsm.Conflict, "currency_exists")
	ErrUnknownCurrency = fsm.Reject(fsm.Invalid, "unknown_currency")
)

// Decimals returns the number of decimal places of a currency in a ledger, and whether the ledger knows the currency. A
// ledger knows the ISO 4217 currencies and those that it has defined. A built-in ledger also knows the tokens it holds.
func Decimals(r store.Reader, name, code string) (decimals int, known bool) {
	if c, own := currencies.Get(r, nameIn(name, code)); own {
		return int(c.Decimals), true
	}
	c := money.Of(code)
	for s := range ledger.Supplies(r, name) {
		known = known || s.Currency == code
	}
	return c.Decimals, known || c.Numeric != ""
}

// DefineBuiltIn defines a currency in a built-in ledger, unless that ledger has already defined the code.
func DefineBuiltIn(ctx *fsm.Context, name, code string, decimals int) {
	if !Defines(ctx, name, code) {
		currencies.Put(ctx, Currency{name, code, int64(decimals)})
	}
}

// Defines reports whether a ledger has defined the currency itself. The same code may mean something
// else in another ledger.
func Defines(r store.Reader, name, code string) bool { return currencies.Has(r, nameIn(name, code)) }

// DefineCurrency adds a currency to the acting key's ledger. A currency's decimals never change. Defining it again with
// the same decimals has no effect.
var DefineCurrency = fsm.Command[Currency, Defined]{
	Name: "book.define_currency/1", Since: 2, Rejects: fsm.Rejections{ErrReadOnly, ErrCurrencyExists},
	Words: fsm.Words{Title: "New currency", Act: "define the currency {Code} in the ledger {ledger:Ledger}", Group: "books"},
}

// Defined is the result of DefineCurrency.
type Defined struct {
	Repeated bool `cbor:"1,keyasint,omitempty"`
}

func defineCurrency(ctx *fsm.Context, c Currency) (_ Defined, err error) {
	c.Ledger, err = writableLedger(ctx)
	if err != nil {
		return Defined{}, err
	}
	return define(ctx, c)
}

// DefineCurrencyIn is DefineCurrency for an operator, who names the ledger.
var DefineCurrencyIn = fsm.Command[Currency, Defined]{
	Name: "book.define_currency_in/1", Since: 3, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoLedger, ErrReadOnly, ErrCurrencyExists},
	Words: fsm.Words{Title: "New currency", Act: "define the currency {Code} in the ledger {ledger:Ledger}", Group: "books"},
}

func defineCurrencyIn(ctx *fsm.Context, c Currency) (Defined, error) {
	if err := checkOperatorMayWrite(ctx, c.Ledger); err != nil {
		return Defined{}, err
	}
	return define(ctx, c)
}

func define(ctx *fsm.Context, c Currency) (Defined, error) {
	decimals, known := Decimals(ctx, c.Ledger, c.Code)
	if known && int64(decimals) != c.Decimals {
		return Defined{}, ErrCurrencyExists.With(field("decimals"), fsm.Number("decimals", int64(decimals)))
	}
	if !known {
		currencies.Put(ctx, c)
	}
	return Defined{Repeated: known}, nil
}
