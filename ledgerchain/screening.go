package ledgerchain

// ScreeningProof shows how a payment was screened. Only the receipts in Payment and Entries are proven, and each includes
// the content of its chain entry.
type ScreeningProof struct {
	Payment string `json:"payment"`
	// Customers are the users, partners and parties that the payment's accounts belonged to at the time. The chain does not
	// record who owns an account, so the receipts do not prove this list.
	Customers []string `json:"customers"`
	// Unchecked lists the Customers that had not been screened yet: they were added after the screening rounds in Entries,
	// and had no check of their own.
	Unchecked []string `json:"unchecked,omitempty"`
	// Entries are the receipts of earlier entries of the kind KindScreening: imports, checks, rounds and decisions.
	Entries []string `json:"entries"`
}
