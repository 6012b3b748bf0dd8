package offline

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"coffer/fsm/audit/checkpoint"
	"coffer/ledgerchain"
)

// signatures finds the largest checkpoint of the state that the policy accepts, and wants the entries to begin with its own.
// Witnesses may not have cosigned the newest one yet.
func (v *verifier) signatures(done *Check) error {
	latest, isSigned := checkpoint.Latest(v.view)
	ledgerID, unfounded := ledgerchain.LedgerID(v.view)
	if !isSigned || unfounded != nil {
		return finding{errors.New("this data cannot be checked against --policy: it holds no signed checkpoint, because its cluster had no signing keys yet")}
	}
	candidates := []checkpoint.Signed{latest}
	for _, w := range checkpoint.Witnesses(v.view) {
		candidates = append(candidates, w.Checkpoint)
	}
	slices.SortStableFunc(candidates, func(x, y checkpoint.Signed) int { return cmp.Compare(y.Size, x.Size) })
	var refusal error
	for _, stored := range candidates {
		accepted, signers, err := v.given.Policy.Accept(ledgerID, stored.Note)
		if err != nil {
			refusal = cmp.Or(refusal, err)
			continue
		}
		signed := checkpoint.Signed{Size: accepted.Size, Root: accepted.Root} // Only the note counts, and not the row around it.
		err = signed.CheckExtended(v.view, ledgerchain.StoredTiles{State: v.view})
		if err != nil {
			done.Code = VerifyTree
			return finding{err}
		}
		v.signed = accepted.Size
		done.Rows = accepted.Size
		done.Note = fmt.Sprintf("%d of %d entries, %s", accepted.Size, v.report.Entries, signers)
		return nil
	}
	return finding{refusal}
}
