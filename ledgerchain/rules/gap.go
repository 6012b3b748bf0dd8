package rules

import "fmt"

// Gap is something that a verification has not covered. It could be false although the verdict is good.
type Gap struct {
	What   string   `json:"what"`
	Tables []string `json:"tables,omitempty"` // of a state
}

// Gapf words a gap that concerns no table in particular.
func Gapf(format string, values ...any) Gap { return Gap{What: fmt.Sprintf(format, values...)} }

// TrustedSeal returns the seal from which the balances were recomputed, unless the books are complete.
func (b *Books) TrustedSeal() (Seal, bool) {
	for _, s := range b.Seals {
		if s.IsCompared && !s.IsDerived {
			return s, true
		}
	}
	return Seal{}, false
}

// Gaps says what finished books could not derive.
func (b *Books) Gaps() (gaps []Gap) {
	if len(b.Erased) > 0 {
		gaps = append(gaps, Gapf("what erased entries said (%d)", len(b.Erased)))
	}
	if len(b.Erased) > 0 && !b.RecordsErasures {
		gaps = append(gaps, Gapf("that the company has erased them: before version 5, whoever had the files could empty an entry of a payment API"))
	}
	if s, isTrusted := b.TrustedSeal(); isTrusted {
		gaps = append(gaps, Gapf("the balances that coffer audit seal recorded at entry %d, because earlier entries are erased or archived", s.Index))
	}
	var underived []Closing
	for _, c := range b.Closings {
		if !c.IsDerived {
			underived = append(underived, c)
		}
	}
	if len(underived) == 0 {
		return gaps
	}
	first := underived[0]
	cause := "earlier entries are erased or archived"
	if !b.given.ListsAccounts {
		cause = "snapshots up to release 0.4 lack their keys"
	}
	return append(gaps, Gapf("the balances of closings (%d, from that of %s through %s on), because %s", len(underived), first.Ledger, formatDay(first.Through), cause))
}
