package audit

import (
	"math/big"
	"strings"
	"time"

	"coffer/ledgerchain/rules"
)

// Summary says which books a snapshot holds. A report has it once the manifest's signature is good. Only a verified snapshot
// has a period, ledgers and proofs.
type Summary struct {
	Installation string    `json:"installation"`
	ExportedAt   time.Time `json:"exportedAt"`
	VerifiedAt   time.Time `json:"verifiedAt,omitzero"` // by the clock of the verifying machine
	FirstEntryAt time.Time `json:"firstEntryAt,omitzero"`
	LastEntryAt  time.Time `json:"lastEntryAt,omitzero"`

	Ledgers []LedgerTotals `json:"ledgers,omitempty"`
	Proved  []string       `json:"proved,omitempty"` // in plain words
}

// LedgerTotals is one ledger of a snapshot. Its fields are as in rules.LedgerSummary.
type LedgerTotals struct {
	Name           string           `json:"name"`
	Transactions   uint64           `json:"transactions"`
	FirstValueDate string           `json:"firstValueDate,omitempty"`
	LastValueDate  string           `json:"lastValueDate,omitempty"`
	ClosedThrough  string           `json:"closedThrough,omitempty"`
	Totals         []CurrencyTotals `json:"totals"`
}

// CurrencyTotals is a rules.CurrencyTotal with decimal amounts, such as "1250.50". For the ledger without a name, the snapshot
// states neither decimals nor types. Its amounts are therefore minor units, and it has no assets and liabilities.
type CurrencyTotals struct {
	Currency    string `json:"currency"`
	Debits      string `json:"debits"`
	Credits     string `json:"credits"`
	Assets      string `json:"assets,omitempty"`
	Liabilities string `json:"liabilities,omitempty"`
}

// summarize describes the snapshot as far as the checks have got.
func (v *verification) summarize() *Summary {
	if !v.report.Checks[0].OK {
		return nil
	}
	s := &Summary{Installation: v.manifest.ledgerID, ExportedAt: time.Unix(int64(v.manifest.created), 0).UTC(), VerifiedAt: v.Now.UTC().Truncate(time.Second)}
	if !v.report.OK {
		return s
	}
	if v.manifest.size > 0 {
		s.FirstEntryAt = time.UnixMicro(v.books.FirstTime).UTC()
		s.LastEntryAt = time.UnixMicro(v.books.LastTime).UTC()
	}
	for _, l := range v.books.Ledgers() {
		s.Ledgers = append(s.Ledgers, ledgerTotalsOf(&l))
	}
	s.Proved = v.proofs()
	return s
}

func ledgerTotalsOf(l *rules.LedgerSummary) LedgerTotals {
	shown := LedgerTotals{Name: l.Name, Transactions: l.Transactions, FirstValueDate: l.FirstDay, LastValueDate: l.LastDay, ClosedThrough: l.ClosedThrough}
	for i := range l.Totals {
		t := &l.Totals[i]
		totals := CurrencyTotals{Currency: t.Currency, Debits: decimal(&t.Debits, t.Decimals), Credits: decimal(&t.Credits, t.Decimals)}
		if l.Name != "" {
			totals.Assets = decimal(&t.Assets, t.Decimals)
			totals.Liabilities = decimal(&t.Liabilities, t.Decimals)
		}
		shown.Totals = append(shown.Totals, totals)
	}
	return shown
}

func decimal(units *big.Int, decimals int) string {
	unit := new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(decimals)), nil)
	return new(big.Rat).SetFrac(units, unit).FloatString(decimals)
}

// proofs says what a verified snapshot has proved. It claims nothing for a check that was left out.
func (v *verification) proofs() []string {
	proofs := []string{"The company has signed exactly these entries, with a key in your policy file. None was changed, removed or reordered afterwards."}
	if len(v.report.Witnesses) > 0 {
		proofs = append(proofs, "These witnesses have cosigned the same history: "+strings.Join(v.report.Witnesses, ", ")+".")
	}
	if v.pinned.Origin != "" {
		proofs = append(proofs, "The entries that your pin file had recorded at an earlier verification are all still there, unchanged.")
	}
	if _, isTrusted := v.books.TrustedSeal(); isTrusted {
		proofs = append(proofs, "In every transaction that is not erased, the debits equal the credits.",
			"Every balance follows from the postings, starting from the balances of a seal that is taken on trust.")
	} else {
		proofs = append(proofs, "In every transaction, the debits equal the credits.", "Every balance is the sum of its postings, from the first entry on.")
	}
	if len(v.books.Closings) == 0 {
		return proofs
	}
	proofs = append(proofs, "Nothing was booked into a period after it was closed.")
	for _, c := range v.books.Closings {
		if !c.IsDerived {
			return proofs
		}
	}
	return append(proofs, "The balances that were recorded at each closing are those that the postings give.")
}
