package audit

import (
	"slices"

	"coffer/ledgerchain/rules"
)

const (
	gapOfPin = "whether the company rewrote its history before this export, because no pin file of an earlier audit was compared. " +
		"That is normal only for a first audit; from then on, give the same file to --pin"
	gapOfOwners   = "whether a wallet has had another owner, unless it had a balance at a seal. The company has signed only who owns it now"
	gapOfSnapshot = "whether everything was recorded, and was true. An export also has no holds, limits, parties, descriptions or audit log. " +
		"A backup has those, and coffer backup verify checks it"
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
