package compliance

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/payment"
	"coffer/fsm/product/compliance"
	"coffer/fsm/product/escrow"
	"coffer/fsm/regulatory"
	"coffer/fsm/wallet/funds"
	"coffer/http/personal"
	"coffer/http/screening/identified"
	"coffer/store"
)

// The roles of a counterparty outside an escrow contract.
const (
	rolePayer = "payer"
	rolePayee = "payee"
)

// otherParty is the counterparty of a reported transaction. What is not known is empty.
type otherParty struct {
	Role        string   `json:"role"`
	User        store.ID `json:"user_id,omitempty"`
	Name        string   `json:"name,omitempty"`
	Account     string   `json:"account,omitempty"`
	Institution string   `json:"institution,omitempty"`
	Address     string   `json:"address,omitempty"`
	Country     string   `json:"country,omitempty"`
	Network     string   `json:"network,omitempty"`
	TxID        string   `json:"txid,omitempty"`
}

// reported are the people of a report. A filed report keeps them in regulatory.Filing.Identity, where they outlast an
// erasure. Earlier releases store and read only the subject there.
type reported struct {
	*identified.Subject

	// Counterparties has the ids of transactions as its keys.
	Counterparties map[store.ID]otherParty `json:"counterparties,omitempty"`
}

// reportedIn returns the people of a filing as they stand, also those who have left and whose data is retained.
func (a area) reportedIn(v *store.View, f *regulatory.Filing, now store.Time) reported {
	finder := partyFinder{view: v, people: a.Personal.In(v), subject: f.Subject}
	finder.people.Auditor = true
	all := reported{Subject: identified.Of(v, a.Personal, f.Subject, now), Counterparties: map[store.ID]otherParty{}}
	for _, id := range f.Transactions {
		party := finder.ofTransaction(id)
		isKnown := party != otherParty{Role: party.Role}
		if isKnown {
			all.Counterparties[id] = party
		}
	}
	return all
}

// partyFinder reads the counterparties of one report.
type partyFinder struct {
	view    *store.View
	people  *personal.Reader
	subject store.ID
}

// ofTransaction follows a reversal, and a credit out of suspense, back to the transaction that has first moved the money.
func (f partyFinder) ofTransaction(id store.ID) otherParty {
	t, found := funds.Get(f.view, id)
	switch {
	case !found, t.Type == funds.NetworkFee, t.Type == funds.Opening:
		return otherParty{}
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
func (f partyFinder) ofContract(t *funds.Transaction) otherParty {
	contract, _ := escrow.Get(f.view, t.Reference.ID)
	if contract.Seller == "" {
		return otherParty{}
	}
	ours := t.User
	if f.subject == contract.Buyer || f.subject == contract.Seller {
		ours = f.subject
	}
	party := otherParty{Role: string(escrow.Seller), User: contract.Seller}
	if ours == contract.Seller {
		party = otherParty{Role: string(escrow.Buyer), User: contract.Buyer}
	}
	user, _ := identity.Get(f.view, identity.VirtuOZ, party.User)
	submission := kyc.Of(f.view, identity.VirtuOZ, party.User)
	party.Name = cmp.Or(f.people.Text(submission.FullName), f.people.Text(user.Name))
	return party
}

// ofWithdrawal prefers the Travel Rule record to the customer's order, because an officer may have corrected it.
func (f partyFinder) ofWithdrawal(t *funds.Transaction) otherParty {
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

func (f partyFinder) ofDeposit(t *funds.Transaction) otherParty {
	deposit := depositOf(f.view, t)
	party := f.ofTransfer(deposit.Transfer)
	party.Role = rolePayer
	party.Network = deposit.Network
	party.TxID = t.External
	return party
}

// ofTransfer returns the side of a Travel Rule record that is not ours.
func (f partyFinder) ofTransfer(id store.ID) otherParty {
	transfer, _ := compliance.GetTransfer(f.view, id)
	p := partiesOf(f.view, f.people, &transfer)
	theirs := p.originator
	if p.isOutgoing {
		theirs = p.beneficiary
	}
	address := slices.DeleteFunc([]string{given(theirs.Address), theirs.Town}, func(part string) bool { return part == "" })
	return otherParty{
		Name: theirs.Name, Account: theirs.Account, Institution: p.vasp.Name,
		Address: strings.Join(address, ", "), Country: theirs.Country,
	}
}

func (f partyFinder) ofPayout(t *funds.Transaction) otherParty {
	to := personal.Value[payment.BankAccount](f.people, t.Destination)
	if to.Number == "" { // The customer's key is destroyed, but the bank may have stated the payee.
		return f.ofLine(t)
	}
	return otherParty{
		Role: rolePayee, Name: to.Owner, Account: to.Number, Institution: cmp.Or(to.BIC, to.BankCode),
		Address: to.Address.String(), Country: to.Country,
	}
}

// ofLine returns whom the bank's statement names for a transaction.
func (f partyFinder) ofLine(t *funds.Transaction) otherParty {
	external := cmp.Or(t.Reconciliation.External, t.External)
	if t.Type == funds.BankDeposit { // It was booked from this line, whatever staff have reconciled it with since.
		external = t.External
	}
	line, _ := payment.LineOf(f.view, identity.VirtuOZ, external)
	stated := personal.Value[payment.Details](f.people, line.Details)
	party := otherParty{Role: rolePayer, Name: stated.Name, Account: stated.Account}
	if line.Amount < 0 {
		party.Role = rolePayee
	}
	return party
}
