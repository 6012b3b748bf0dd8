package audit

import (
	"slices"

	"coffer/ledgerchain/rules"
)

// gaps says what the verdict on a snapshot leaves open.
func (v *verification) gaps() []rules.Gap {
	gaps := v.books.Gaps()
	if v.pinned.Origin == "" {
		gaps = append(gaps, rules.Gapf("a rollback or another history, because no pin was compared"))
	}
	if v.Salts == nil || v.unkeyed > 0 {
		gaps = append(gaps, rules.Gapf("keyed hashes, which only the company can recompute"))
	}
	if _, isListed := v.manifest.statedFiles(); !isListed {
		gaps = append(gaps, rules.Gapf("who owns a wallet, which snapshots up to release 0.4 do not say"))
	} else if slices.ContainsFunc(v.books.Accounts, (*rules.Account).HasUnsealedOwner) {
		gaps = append(gaps, rules.Gapf("the owners of wallets that had no balance at a seal: the manifest signs them, but no entry does"))
	}
	return append(gaps, rules.Gapf("what no snapshot has: holds, limits, parties, descriptions and the audit log; see coffer backup verify"))
}
