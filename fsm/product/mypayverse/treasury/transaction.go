package treasury

import (
	"coffer/fsm"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

// Shown is a transaction with what its customer's chain says of it.
type Shown struct {
	Transaction   hotwallet.Transaction `cbor:"1,keyasint"`
	Amount        hotwallet.Tokens      `cbor:"2,keyasint"`
	Confirmations uint64                `cbor:"3,keyasint,omitempty"`
	Failure       hotwallet.Code        `cbor:"4,keyasint,omitempty"`
}

// Show completes a transaction of the customer.
func (c Customer) Show(t hotwallet.Transaction) Shown {
	return Shown{t, c.Tokens(t.Amount), c.Custody.ConfirmationsOf(t), c.Custody.FailureOf(t)}
}

// CustomerOf returns whose a transaction is. The caller has checked who may see it.
func CustomerOf(r store.Reader, t hotwallet.Transaction) Customer {
	return load(r, store.ID(t.Customer))
}

// Subject names a transaction.
type Subject struct {
	ID       store.ID `cbor:"1,keyasint"`
	Customer store.ID `cbor:"2,keyasint,omitempty"` // whose it has to be; may be empty
}

// Find returns a transaction to who has a right in its customer. For strangers there is none.
func Find(r store.Reader, who fsm.Actor, s Subject, right access.Right) (c Customer, t hotwallet.Transaction, err error) {
	if access.IsID(string(s.ID)) {
		t, _ = hotwallet.Get(r, s.ID)
	}
	c, err = Get(r, who, store.ID(t.Customer), right)
	if access.ErrNoCustomer.Is(err) || s.Customer != "" && string(s.Customer) != t.Customer {
		return Customer{}, hotwallet.Transaction{}, hotwallet.ErrNoTransaction
	}
	return c, t, err
}

// Visible is the filter for what somebody may read: of one customer, or for "" of all.
func Visible(r store.Reader, who fsm.Actor, customer store.ID) (f hotwallet.Filter) {
	switch {
	case customer == "" && access.IsAdmin(r, who):
		f.All = true
	case customer == "":
		for t := range access.Customers(r, who) {
			f.Customers = append(f.Customers, string(t.ID))
		}
	case access.RoleOf(r, who, customer).May(access.Read):
		f.Customers = []string{string(customer)}
	}
	return f
}
