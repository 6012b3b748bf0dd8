package ledgerchain

// ScreeningProof shows how a payment was screened. All that it proves is in its receipts, each with the content of its entry.
type ScreeningProof struct {
	Payment string `json:"payment"`
	// Customers are the users, partners and parties who stood behind the accounts of the payment then. The chain does not say who owns an account.
	Customers []string `json:"customers"`
	// Unchecked are those of them who came after the rounds among the entries, and had no check yet.
	Unchecked []string `json:"unchecked,omitempty"`
	// Entries are earlier ones of the kind KindScreening: imports, checks, rounds and decisions.
	Entries []string `json:"entries"`
}
