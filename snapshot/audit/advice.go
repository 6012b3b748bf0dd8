package audit

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/mod/sumdb/note"
)

// advise adds an honest cause that the reader should rule out. The verdict stays, because a
// forged file can look the same.
func (f *Finding) advise(advice string) *Finding {
	f.Advice = advice
	return f
}

// adviceOnQuorum is for a checkpoint that the company has signed and too few witnesses have cosigned.
const adviceOnQuorum = "The file may have been fetched before your witnesses (the outside parties in your policy file) cosigned it. Request it again with ?witnesses=N in the URL, where N is the number of witnesses that you require. " +
	"If the file is older than your witnesses, verify it with the policy of that time."

// adviceOnTest is for a file that a test restore claims to have signed.
const adviceOnTest = "This file says that it comes from a test restore, whose payments are not real. Do not add its keys to your policy file. Ask the company for a file from production."

// noteOnTest is for a file that a test restore has signed with a key of the policy.
const noteOnTest = "This file comes from a TEST RESTORE, whose payments are not real. It proves nothing about production."

// adviceOnOrder is for two checkpoints of which the first is the larger.
const adviceOnOrder = "The older checkpoint goes first on the command line. If you gave the two in that order, the history was rolled back."

// meanings say in plain words what a reason means, where its finding shows only hashes and numbers.
var meanings = map[string]string{
	"bad_policy":              "The policy file cannot be used, so nothing was verified. Correct it, or ask the company for the output of coffer audit policy.",
	"bad_signature":           "This file has no valid signature: it is damaged, was changed after signing, or is not a signed file.",
	"wrong_signer":            "This file is not signed with the key that your policy requires for it, so it proves nothing.",
	"wrong_origin":            "The checkpoint belongs to another installation than the snapshot. Check that you gave the right files.",
	"other_origin":            "The entries in this proof were not all signed for the same hash chain. Ask the company for a new proof.",
	"no_quorum":               "Fewer witnesses (outside parties that confirm the history) have cosigned this checkpoint than your policy file requires.",
	"missing_file":            "The snapshot lacks this file. Check that your copy is complete, or ask the company for a new export.",
	"unlisted_file":           "The snapshot's signed list of files (the manifest) must name this file, and does not. Keep the files as evidence.",
	"file_mismatch":           "This file is not the one that the company has signed. It was changed or damaged afterwards. Keep it as evidence, and ask the company for a new copy.",
	"tree_mismatch":           "The checkpoint and the snapshot's manifest describe different entries. If you gave --checkpoint, check that it belongs to this snapshot.",
	"root_mismatch":           "The entries are not the ones that the company has signed. Keep the files as evidence.",
	"hash_mismatch":           "The entries do not match the hashes that the snapshot stores for them. Keep the files as evidence.",
	"entry_count_mismatch":    "The snapshot has more or fewer entries than the company has signed. Keep the files as evidence.",
	"not_included":            "The file does not prove that this entry is part of the signed history. Keep the file as evidence.",
	"sequence_gap":            "An entry is missing, or is in the place of another entry. Keep the files as evidence.",
	"prev_hash_mismatch":      "The hash chain is broken: this entry does not follow from the entry before it. Keep the files as evidence.",
	"entry_hash_mismatch":     "The keyed hash of this entry is wrong: the entry was changed, or was written without the HMAC key of the hash chain. Keep the files as evidence.",
	"salt_mismatch":           "The HMAC key of the hash chain does not match this entry. If you gave --salt-file, check that it is the key of this installation.",
	"time_not_rising":         "This entry is not dated later than the entry before it. Keep the files as evidence.",
	"head_mismatch":           "The hash chain does not end with the hash that the snapshot's manifest states. Keep the files as evidence.",
	"commitment_mismatch":     "The content of this entry is not what the company has signed. It was changed or damaged afterwards. Keep it as evidence, and ask the company for a new copy.",
	"opening_needed":          "The content of this entry is missing, and Coffer never erases an entry of this kind. Somebody has emptied it. Keep the files as evidence.",
	"erasure_unsigned":        "The content of this entry is missing, and the company has signed no erasure of it. Somebody has emptied it. Keep the files as evidence.",
	"unbalanced_postings":     "The debits and credits of this entry are not equal. Keep the files as evidence.",
	"unbalanced_total":        "The balances of all accounts in this currency do not add up to zero. Keep the files as evidence.",
	"balance_mismatch":        "The snapshot states a balance for this account that differs from the sum of its postings. Both are in minor units. Keep the files as evidence.",
	"total_mismatch":          "The totals in the snapshot's manifest differ from the sums of its balances. Keep the files as evidence.",
	"balances_root_mismatch":  "The account balances are not the ones that the company has signed. Keep the files as evidence.",
	"period_closed":           "This entry was booked into a period that an earlier entry had closed. Keep the files as evidence.",
	"refund_exceeds_original": "This entry gives back more of an earlier transaction than that transaction has moved, together with its other refunds. Keep the files as evidence.",
	"closing_mismatch":        "The balances recorded when this period was closed differ from the sums of the postings. Keep the files as evidence.",
	"balance_not_included":    "The balance in this file is not one of those that the company recorded when it closed the period. Keep the file as evidence.",
	"not_screened":            "This file shows no sanctions screening before the payment.",
	"fork":                    "The later history could not be shown to continue the earlier one, so entries may have been rewritten. Keep all files as evidence.",
	"rollback":                "This history is shorter than the one that you have seen before. Either these files are older, or entries were removed.",
}

// Meanings of findings whose reason has several causes.
const (
	meaningOfUnknownKeys = "This file was signed by another installation, or with a key that is not in your policy file."
	meaningOfMissingFile = "A file is missing. Check the path, and that the copy is complete."
)

// unknownSigners returns the signatures of a note that was refused only because the policy has
// none of its keys.
func unknownSigners(refusal error) []note.Signature {
	unverified, ok := errors.AsType[*note.UnverifiedNoteError](refusal)
	if !ok {
		return nil
	}
	return unverified.Note.UnverifiedSigs
}

// adviceOnPolicy says that the policy may lack a newer or an older key, if one of the unknown signatures names
// a log of the policy or another epoch of it. It is empty otherwise.
func (p *Policy) adviceOnPolicy(unknown []note.Signature) string {
	const remedy = "Get the missing key (a line that begins with \"log\") from the company in person, add it to your policy file, and verify again. Until then the file proves nothing."
	for _, signature := range unknown {
		name := signature.Name
		if isTestOrigin(name) {
			return adviceOnTest
		}
		if slices.ContainsFunc(p.logs, func(log note.Verifier) bool { return log.Name() == name }) {
			return fmt.Sprintf("Your policy has another key for %s. After a key rotation, older files, including your pin file from the last audit, need the old key, and newer ones need the new key. %s", name, remedy)
		}
		if slices.ContainsFunc(p.logs, func(log note.Verifier) bool { return isOriginOf(ledgerIDOf(log.Name()), name) }) {
			return fmt.Sprintf("Your policy has no key for the origin %s. The origin is the name under which the company signs. It changes after a restore or a recovery, and older files keep the old name. %s", name, remedy)
		}
	}
	return ""
}

// namesOfSigners says whom a note claims to be from. The names prove nothing, because the policy has none of their keys.
func namesOfSigners(unknown []note.Signature) string {
	const maxNames = 3
	var names []string
	for _, signature := range unknown[:min(len(unknown), maxNames)] {
		names = append(names, fmt.Sprintf("%.200q", signature.Name))
	}
	return strings.Join(names, ", ")
}
