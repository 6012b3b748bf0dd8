package audit

import (
	"errors"
	"fmt"
	"regexp"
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
const adviceOnQuorum = "The file may have been fetched before your witnesses cosigned. Ask for it again with ?witnesses=N. " +
	"Verify a file from before your witnesses with the policy of that time."

// adviceOnOrder is for two checkpoints of which the first is the larger.
const adviceOnOrder = "The older checkpoint goes first. If you gave them in that order, the history was rolled back."

// meanings say in plain words what a reason means, where its finding shows only hashes and numbers.
var meanings = map[string]string{
	"commitment_mismatch": "The content of this entry is not what the company has signed. It was changed or damaged afterwards.",
	"file_mismatch":       "This file is not the one that the company has signed. It was changed or damaged afterwards.",
	"fork":                "The two histories are not shown to be one: the later does not begin with the earlier. Keep all files as evidence.",
	"opening_needed":      "The content of this entry is missing, and no node ever erases one of its kind. Somebody has emptied it.",
	"erasure_unsigned":    "The content of this entry is missing, and the company has signed no erasure of it. Somebody has emptied it.",
	"period_closed":       "This entry was booked into a period that an earlier entry had closed.",
	"closing_mismatch":    "This closing proves other balances than the postings give.",
	"rollback":            "This history is shorter than the one that you have seen before. Either these files are older, or entries were removed.",
}

// Meanings of findings whose reason has several causes.
const (
	meaningOfUnknownKeys = "Another installation has signed this file, or a key that you were not given."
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
	const remedy = "Get the missing log line from the company in person, add it beside those in your policy, and verify again. Until then the file proves nothing."
	for _, signature := range unknown {
		name := signature.Name
		if slices.ContainsFunc(p.logs, func(log note.Verifier) bool { return log.Name() == name }) {
			return fmt.Sprintf("Your policy has another key for %s. After a rotation, older files and pins need the old key, and newer ones the new. %s", name, remedy)
		}
		if slices.ContainsFunc(p.logs, func(log note.Verifier) bool { return isOriginOf(ledgerIDOf(log.Name()), name) }) {
			return fmt.Sprintf("Your policy has no key for the origin %s. A restore or a recovery begins a new origin, and older files keep the old one. %s", name, remedy)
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

// ledgerIDOf is an origin without its epoch.
func ledgerIDOf(origin string) string {
	return epochSuffix.ReplaceAllString(origin, "")
}

var epochSuffix = regexp.MustCompile(`/e[0-9]+$`)
