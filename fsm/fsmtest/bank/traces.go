package bank

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/ledgerchain"
	"coffer/store"
)

// Traces lists the kind of each entry that has statement lines, with the bank's references of those lines, as in "deposit B1".
// The test fails unless an auditor reads the same from the hash chain, and unless a payment API's entry also leads to its
// line in the way that a node uses for lines from before version 6.
func (b *Bank) Traces() (traces []string) {
	b.Helper()
	b.Read(func(v *store.View) {
		signed := signedLines(v)
		for index := range ledger.Size(v) {
			f := ledger.FactAt(v, index)
			text := f.Kind
			var references []string
			for _, l := range payment.TracedLines(v, index+1) {
				references = append(references, l.External)
				text += " " + l.External
			}
			slices.Sort(references)
			b.Equal(slices.Sorted(slices.Values(signed[index])), references)
			if len(references) > 0 {
				traces = append(traces, text)
			}
			if len(f.Legs) > 0 && !ledger.IsOwn(f.Legs[0].Account) {
				l, _ := payment.UntracedLine(v, &f)
				b.Equal(f.Kind+" "+l.External, f.Kind+" "+append(references, "")[0])
			}
		}
	})
	return traces
}

// signedLines returns the references that the hash chain gives to each entry.
func signedLines(v *store.View) map[uint64][]string {
	signed := map[uint64][]string{}
	for index := range ledger.Size(v) {
		f := ledger.FactAt(v, index)
		lines, _ := ledgerchain.ParseBankLines(f.Private)
		for _, l := range lines {
			signed[l.Index] = slices.DeleteFunc(signed[l.Index], func(reference string) bool { return reference == l.Reference })
			if !l.IsUndone {
				signed[l.Index] = append(signed[l.Index], l.Reference)
			}
		}
	}
	return signed
}

// BankAuthors returns the maker and approver of each posting that a bank's file has booked.
func (b *Bank) BankAuthors() (authors [][2]string) {
	b.Read(func(v *store.View) {
		for index := range ledger.Size(v) {
			f := ledger.FactAt(v, index)
			if by := f.Authors(); len(f.Legs) > 0 && by.Source == fsm.SourceBank {
				authors = append(authors, [2]string{by.Maker, by.Approver})
			}
		}
	})
	return authors
}

// ChainIDs returns the ids under which the hash chain names a maker and an approver.
func (b *Bank) ChainIDs(maker, approver fsm.Actor) [2]string {
	b.Helper()
	salt, err := ledgerchain.NewSalt([]byte(fsmtest.Secret))
	b.Equal(err, nil)
	return [2]string{maker.ChainID(salt), approver.ChainID(salt)}
}
