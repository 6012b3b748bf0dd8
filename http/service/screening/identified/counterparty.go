package identified

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/escrow"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/http/api/personal"
	"coffer/http/service/travelrule"
	"coffer/store"
)

// The roles of a counterparty outside an escrow contract.
const (
	rolePayer = "payer"
	rolePayee = "payee"
)

// Counterparty is the other side of a reported transaction. What is not known is empty.
type Counterparty struct {
	Role        string   `json:"role"`
	User        store.ID `json:"user_id,omitempty"`
	Name        string   `json:"name,omitempty"`
	Account     string   `json:"account,omitempty"`
	Institution string   `json:"institution,omitempty"`
	Address     string   `json:"address,omitempty"`
	Country     string   `json:"country,omitempty"`
	Network     string   `json:"network,omitempty"`
	TxID        string   `json:"txid,omitempty"`

	// Only a Travel Rule record has these. FurtherPersons has legal names, with semicolons between them.
	FamilyName     string `json:"family_name,omitempty"`
	GivenName      string `json:"given_name,omitempty"`
	FurtherPersons string `json:"further_persons,omitempty"`
}

// known is zero if there is nothing but a role.
func (c Counterparty) known() Counterparty {
	if c == (Counterparty{Role: c.Role}) {
		return Counterparty{}
	}
	return c
}

// CounterpartyOf returns the other side of a transaction in a report about a subject, as it stands. It is zero if none is known.
func CounterpartyOf(v *store.View, keys *personal.Keys, subject, transaction store.ID) Counterparty {
	return newFinder(v, keys, subject).ofTransaction(transaction).known()
}

// partyFinder reads the counterparties of one report.
type partyFinder struct {
	view    *store.View
	people  *personal.Reader
	subject store.ID
}

// newFinder also reads those who have left and whose data is retained.
func newFinder(v *store.View, keys *personal.Keys, subject store.ID) partyFinder {
	people := keys.In(v)
	people.Auditor = true
	return partyFinder{view: v, people: people, subject: subject}
}

// ofTransaction follows a reversal, and a credit out of suspense, back to the transaction that has first moved the money.
func (f partyFinder) ofTransaction(id store.ID) Counterparty {
	t, found := funds.Get(f.view, id)
	switch {
	case !found, t.Type == funds.NetworkFee, t.Type == funds.Opening:
		return Counterparty{}
	case t.Source != "":
		return f.ofTransaction(t.Source)
	case t.Reference.Type == funds.OfEscrow:
		return f.ofContract(&t)
	case t.Reference.Type == funds.OfWithdrawal:
		return f.ofWithdrawal(&t)
	case t.Type == funds.Reversal && t.Reference.ID != t.ID:
		return f.ofTransaction(t.Reference.ID)
	case t.Type == funds.CryptoDeposit:
		return f.ofDeposit(&t)
	case t.Type == funds.BankPayout:
		return f.ofPayout(&t)
	default:
		return f.ofLine(&t)
	}
}

// ofContract returns the side that faces the subject. If the subject has no part in the contract, it returns the side
// that faces the transaction's customer.
func (f partyFinder) ofContract(t *funds.Transaction) Counterparty {
	contract, _ := escrow.Get(f.view, t.Reference.ID)
	if contract.Seller == "" {
		return Counterparty{}
	}
	ours := t.User
	if f.subject == contract.Buyer || f.subject == contract.Seller {
		ours = f.subject
	}
	party := Counterparty{Role: string(escrow.Seller), User: contract.Seller}
	if ours == contract.Seller {
		party = Counterparty{Role: string(escrow.Buyer), User: contract.Buyer}
	}
	user, _ := identity.Get(f.view, identity.VirtuOZ, party.User)
	submission := kyc.Of(f.view, identity.VirtuOZ, party.User)
	party.Name = cmp.Or(f.people.Text(submission.FullName), f.people.Text(user.Name))
	return party
}

// ofWithdrawal prefers the Travel Rule record to the customer's order, because an officer may have corrected it.
func (f partyFinder) ofWithdrawal(t *funds.Transaction) Counterparty {
	w, _ := custody.GetWithdrawal(f.view, t.Reference.ID)
	ordered := personal.Value[struct {
		Name string `json:"name"`
		VASP string `json:"vasp"`
	}](f.people, w.Terms.Beneficiary)
	party := f.ofTransfer(w.Transfer)
	party.Role = rolePayee
	party.Name = cmp.Or(party.Name, ordered.Name)
	party.Institution = cmp.Or(party.Institution, ordered.VASP)
	party.Account = w.Terms.To
	party.Network = w.Terms.Network
	party.TxID = cmp.Or(w.TxID, t.External)
	return party
}

func (f partyFinder) ofDeposit(t *funds.Transaction) Counterparty {
	deposit := depositOf(f.view, t)
	party := f.ofTransfer(deposit.Transfer)
	party.Role = rolePayer
	party.Network = deposit.Network
	party.TxID = t.External
	return party
}

// ofTransfer returns the side of a Travel Rule record that is not ours.
func (f partyFinder) ofTransfer(id store.ID) Counterparty {
	record := travelrule.Read(f.view, f.people.Text, id)
	return otherSideOf(&record)
}

func otherSideOf(record *travelrule.Record) Counterparty {
	theirs := &record.Theirs
	var further []string
	for i := 1; i < len(theirs.Imported.Persons); i++ {
		name := theirs.Imported.Persons[i].Details().LegalName()
		further = append(further, name.Whole())
	}
	address := slices.DeleteFunc([]string{theirs.Address, theirs.Town}, func(part string) bool { return part == "" })
	return Counterparty{
		Role: record.Role(), Name: theirs.Name, Account: theirs.Account, Institution: record.Provider.Name,
		Address: strings.Join(address, ", "), Country: theirs.Country,
		FamilyName: theirs.FamilyName, GivenName: theirs.GivenName, FurtherPersons: strings.Join(further, "; "),
	}
}

func (f partyFinder) ofPayout(t *funds.Transaction) Counterparty {
	to := personal.Value[payment.BankAccount](f.people, t.Destination)
	if to.Number == "" { // The customer's key is destroyed, but the bank may have stated the payee.
		return f.ofLine(t)
	}
	return Counterparty{
		Role: rolePayee, Name: to.Owner, Account: to.Number, Institution: cmp.Or(to.BIC, to.BankCode),
		Address: to.Address.String(), Country: to.Country,
	}
}

// ofLine returns whom the bank's statement names for a transaction.
func (f partyFinder) ofLine(t *funds.Transaction) Counterparty {
	external := cmp.Or(t.Reconciliation.External, t.External)
	if t.Type == funds.BankDeposit { // It was booked from this line, whatever staff have reconciled it with since.
		external = t.External
	}
	return f.ofStated(external)
}

func (f partyFinder) ofStated(external string) Counterparty {
	line, _ := payment.LineOf(f.view, identity.VirtuOZ, external)
	stated := personal.Value[payment.Details](f.people, line.Details)
	party := Counterparty{Role: rolePayer, Name: stated.Name, Account: stated.Account}
	if line.Amount < 0 {
		party.Role = rolePayee
	}
	return party
}

// depositOf returns the deposit of a transaction. A deposit that comes again after a reorganisation names only its
// latest transaction, so an undone one is recognised by its facts. The search begins at the transaction's time, and so is short.
func depositOf(v *store.View, t *funds.Transaction) custody.Deposit {
	isUndone := t.Status == funds.Declined || t.Status == funds.Reversed
	for _, d := range custody.Deposits(v, store.CursorBefore(store.Newest(t.CreatedAt))) {
		isAlike := d.TxID == t.External && d.Asset == t.Currency && d.Amount == t.Amount && (t.User == "" || d.User == t.User)
		if d.Transaction == t.ID || isUndone && isAlike {
			return d
		}
	}
	return custody.Deposit{}
}
