package audit

import (
	"slices"

	"coffer/ledgerchain/rules"
)

// gaps says what the verdict on a snapshot leaves open.
func (v *verification) gaps() []rules.Gap {
	gaps := v.books.Gaps()
	if v.pinned.Origin == "" {
		gaps = append(gaps, rules.Gapf(gapOfPin))
	}
	if v.Salts == nil || v.unkeyed > 0 {
		gaps = append(gaps, rules.Gapf(gapOfKey))
	}
	if _, isListed := v.manifest.statedFiles(); !isListed {
		gaps = append(gaps, rules.Gapf("who owns a wallet, which snapshots up to release 0.4 do not say"))
	} else if slices.ContainsFunc(v.books.Accounts, (*rules.Account).HasUnsealedOwner) {
		gaps = append(gaps, rules.Gapf(gapOfOwners))
	}
	return append(gaps, rules.Gapf(gapOfSnapshot))
}
