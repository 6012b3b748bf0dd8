package cases

import (
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/http/api/personal"
	"coffer/store"
)

// Facts are what is known now of the subject of a case, beside what has matched. Unlike its hits they are not kept
// in the case, so they lack what the reader may not decrypt, such as the data of a customer who has left.
type Facts struct {
	Payment  *Payment `json:"payment,omitempty"`
	Party    *Party   `json:"party,omitempty" doc:"The other side of the payment, or else whom the case is about"`
	Deleted  bool     `json:"deleted,omitzero" doc:"The customer whom the case concerns has left"`
	Archived bool     `json:"archived,omitzero" doc:"The facts lie in a file of the archive that cannot be read"`
}

// Payment is the payment that a case is about.
type Payment struct {
	Amount   string   `json:"amount,omitempty" doc:"In whole units, such as 12.50"`
	Currency string   `json:"currency,omitempty"`
	Status   string   `json:"status,omitempty" doc:"In the words of the part of Coffer that has the payment"`
	AtBank   bool     `json:"atBank,omitzero" doc:"The payout is in a file for the bank, which has not reported its outcome"`
	Batch    uint64   `json:"batch,omitzero" doc:"The number of that file"`
	Creditor string   `json:"creditor,omitempty" doc:"The account to which the payer has sent a credit"`
	Texts    []string `json:"texts,omitempty"`

	Payer      string `json:"payer,omitempty" doc:"On whose behalf a payout is made"`
	PayerBirth string `json:"payerBirth,omitempty"`
}

// Party is a person or a company.
type Party struct {
	Role          string   `json:"role" doc:"payee, payer, customer, partner or party"`
	Names         []string `json:"names,omitempty"`
	Birth         string   `json:"birth,omitempty"`
	Addresses     []string `json:"addresses,omitempty"`
	Account       string   `json:"account,omitempty" doc:"At a bank, or a crypto address"`
	Bank          []string `json:"bank,omitempty" doc:"Its name, BIC and code, or the provider of a crypto address"`
	Numbers       []string `json:"numbers,omitempty" doc:"Of documents, and other identifiers"`
	IdentityCheck string   `json:"identityCheck,omitempty" doc:"The status of a customer's latest one"`
	Balances      []string `json:"balances,omitempty" doc:"The accounts of a ledger's party, each with its balance"`
}

// The roles of a Party.
const (
	asPayee    = "payee"
	asPayer    = "payer"
	asCustomer = "customer"
	asPartner  = "partner"
	asParty    = "party"
)

// FactsOf decrypts the facts of a case's subject. An alert on a ledger's account without a party has none.
func FactsOf(r store.Reader, people *personal.Reader, ref screening.Ref) Facts {
	facts, err := factReader{r, people}.read(ref)
	facts.Archived = err != nil
	owner, _ := identity.Get(r, identity.TenantOf(r, ref.Owner), ref.Owner)
	facts.Deleted = owner.DeletedAt != 0
	return facts
}

type factReader struct {
	state  store.Reader
	people *personal.Reader
}

// read fails only at an archive that cannot be read.
func (r factReader) read(ref screening.Ref) (facts Facts, err error) {
	defer store.CatchArchiveError(&err)
	switch ref.Kind {
	case screening.Payout, screening.Deposit:
		return r.payment(ref), nil
	case screening.TravelRule:
		return r.transfer(ref), nil
	case screening.Credit:
		return r.credit(ref), nil
	case screening.Payment:
		asked, _ := book.ScreeningOf(r.state, ref.ID)
		party, text := r.stated(asParty, asked.Who)
		return Facts{Payment: &Payment{Texts: known(text)}, Party: party}, nil
	}
	return Facts{Party: r.party(ref)}, nil
}

// known returns the texts that are not empty, each once.
func known(texts ...string) (all []string) {
	for _, text := range texts {
		if text != "" && !slices.Contains(all, text) {
			all = append(all, text)
		}
	}
	return all
}

// joined makes one line of the parts that are known.
func joined(separator string, parts ...string) string {
	return strings.Join(known(parts...), separator)
}

// Line is one fact as people read it. Its texts may be users' own.
type Line struct {
	Label string
	Texts []string
}

// Lines returns the facts that are known, in the order in which a page or a terminal shows them.
func (f *Facts) Lines() (lines []Line) {
	add := func(label string, texts ...string) {
		if len(known(texts...)) > 0 {
			lines = append(lines, Line{label, texts})
		}
	}
	if p := f.Party; p != nil {
		add(nameLabels[p.Role], p.Names...)
		add("Born", p.Birth)
		add("Address", p.Addresses...)
		add("Account", p.Account)
		add("Bank or provider", p.Bank...)
		add("Documents and numbers", p.Numbers...)
		add("Identity check", strings.ReplaceAll(p.IdentityCheck, "_", " "))
		add("Accounts in the ledger", p.Balances...)
	}
	if p := f.Payment; p != nil {
		add("Payer", p.Payer)
		add("Payer born", p.PayerBirth)
		add("Amount", joined(" ", p.Amount, p.Currency))
		add("Status", p.statusWords())
		add("Sent to", p.Creditor)
		add("Text", p.Texts...)
	}
	if f.Deleted {
		add("Deleted", "The customer's account is deleted. Only auditors can read the customer's data, for as long as it is kept.")
	}
	if f.Archived {
		add("Not available", "These details are in an archive file that cannot be read. Ask an operator to check the archive.")
	}
	return lines
}

var nameLabels = map[string]string{asPayee: "Payee", asPayer: "Payer", asCustomer: "Names", asPartner: "Name", asParty: "Name"}

func (p *Payment) statusWords() string {
	if p.AtBank {
		return "already at the bank"
	}
	return strings.ReplaceAll(p.Status, "_", " ")
}
