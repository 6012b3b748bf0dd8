package audit

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"

	"coffer/ledgerchain"
	"coffer/ledgerchain/rules"
	"coffer/store/visible"
)

// The exit codes of a verification.
const (
	ExitOK        = 0
	ExitUsage     = 1 // usage or I/O
	ExitSignature = 2 // signature or policy
	ExitTree      = 3
	ExitChain     = 4 // chain or commitment
	ExitAccounts  = 5
	ExitPin       = 6 // rollback or fork
	ExitDamaged   = 7
)

// Report is the result of a verification. Its checks end with the first that fails.
type Report struct {
	OK        bool     `json:"ok"`
	ExitCode  int      `json:"exitCode"`
	Origin    string   `json:"origin,omitempty"`
	Entries   uint64   `json:"entries"`
	Root      string   `json:"rootHash,omitempty"`
	Witnesses []string `json:"witnesses,omitempty"`
	Erased    uint64   `json:"erased"`
	Checks    []Check  `json:"checks"`
	Entry     *Proven  `json:"entry,omitempty"` // of a receipt
	Finding   *Finding `json:"finding,omitempty"`

	TestRestore bool `json:"testRestore,omitzero"` // the origin is that of a test restore

	NotCovered []rules.Gap `json:"notCovered,omitempty"` // of a snapshot that is verified
	Snapshot   *Summary    `json:"snapshot,omitempty"`

	Balance *ledgerchain.ClosingBalance `json:"balance,omitempty"` // of a proof of a balance

	Screened []Screened `json:"screened,omitempty"` // of a proof of screening
}

// Check is one step of a verification.
type Check struct {
	Name string `json:"name"`
	OK   bool   `json:"ok"`
	Note string `json:"note,omitempty"`
	// Skipped says that the check was not made, or only in part. OK is true then, because nothing has failed.
	Skipped bool `json:"skipped,omitzero"`
}

// Proven is the entry of a receipt.
type Proven struct {
	ID      string          `json:"id"`
	Index   uint64          `json:"index"`
	Kind    string          `json:"kind"`
	Time    string          `json:"time"`
	Payload json.RawMessage `json:"payload,omitempty"`
}

// Finding is the first thing that a verification has found wrong.
type Finding struct {
	Reason   string  `json:"reason"`
	File     string  `json:"file,omitempty"`
	Index    *uint64 `json:"index,omitempty"` // of the first bad entry
	Expected string  `json:"expected"`
	Found    string  `json:"found"`
	Meaning  string  `json:"meaning,omitempty"` // in plain words
	Advice   string  `json:"advice,omitempty"`  // an honest cause to rule out first

	code     int
	mistaken bool // the file is not of the kind that the command verifies
}

func found(code int, reason string, expected, actual any) *Finding {
	return &Finding{code: code, Reason: reason, Expected: fmt.Sprint(expected), Found: fmt.Sprint(actual), Meaning: meanings[reason]}
}

func damaged(file string, cause any) *Finding {
	return found(ExitDamaged, "damaged_file", "a well-formed file", cause).in(file)
}

func failedIO(err error) *Finding {
	wrong := found(ExitUsage, "io", "access to the file", err)
	if errors.Is(err, fs.ErrNotExist) {
		wrong.Meaning = meaningOfMissingFile
	}
	return wrong
}

func (f *Finding) in(file string) *Finding {
	f.File = file
	return f
}

func (f *Finding) at(index uint64) *Finding {
	f.Index = &index
	return f
}

func (f *Finding) String() string {
	text := fmt.Sprintf("expected %s, found %s", f.Expected, f.Found)
	if !f.mistaken {
		text = f.Reason + ": " + text
	}
	if f.Index != nil {
		text = fmt.Sprintf("entry %d: %s", *f.Index, text)
	}
	if f.File != "" {
		text = f.File + ": " + text
	}
	return text
}

// step is a check that has not run yet. Its note counts only if nothing is wrong.
type step struct {
	name  string
	check func() (note string, wrong *Finding)
}

// notMade is what a step returns that is skipped.
var notMade = new(Finding)

// Verdict is the word for a check in a report.
func Verdict(ok, skipped bool) string {
	switch {
	case !ok:
		return "FAILED"
	case skipped:
		return "skipped"
	}
	return "ok"
}

func (r *Report) run(steps []step) *Report {
	for _, s := range steps {
		note, wrong := s.check()
		if wrong != nil && wrong != notMade {
			r.Checks = append(r.Checks, Check{Name: s.name, Note: wrong.String()})
			r.Finding, r.ExitCode = wrong, wrong.code
			return r
		}
		r.Checks = append(r.Checks, Check{Name: s.name, OK: true, Note: note, Skipped: wrong == notMade})
	}
	r.OK = true
	return r
}

func (r *Report) signers() string {
	signed := "signed by " + r.Origin
	if r.TestRestore {
		signed += " (a test restore)"
	}
	if len(r.Witnesses) == 0 {
		return signed + ", no witness"
	}
	return signed + ", cosigned by " + strings.Join(r.Witnesses, ", ")
}

// explanations say on a terminal what the checks are about.
var explanations = map[string]string{
	"manifest":   "The manifest is the signed list of the snapshot's files.",
	"checkpoint": "This is the company's signed hash of all entries. Witnesses are outside parties that cosign it.",
	"entries":    "Each entry must follow from the one before, and all together must give the signed hash.",
	"pin":        "The pin file (--pin) records the entries up to your last audit. None of them may have changed.",
	"openings":   "The content of each entry must match its signed hash, unless the content was erased.",
	"keyed":      "These hashes show that the company's secret HMAC key (--salt-file) has written the entries.",
	"balances":   "Balances are recomputed from the postings. A seal is an entry with a hash of all balances.",
	"closings":   "The balances that were recorded at the close of each accounting period are recomputed.",
	"inclusion":  "An entry must be part of the history that the company has signed.",
	"content":    "If the file includes an entry's content, the content must match its signed hash (commitment).",
	"balance":    "The balance must be one of those that the company recorded when it closed the period.",
	"screening":  "A set is a numbered combination of versions of the sanctions lists.",
}

// Print writes the summary of a snapshot, a line for each check with its explanation, the entry of a receipt, and the verdict.
func (r *Report) Print(out io.Writer) error {
	var text strings.Builder
	r.printSummary(&text)
	for _, c := range r.ShownChecks() {
		_, _ = visible.Fprintf(&text, "%-11s %-6s %s\n", c.Name, c.Result, c.Note)
		if c.Explanation != "" {
			_, _ = visible.Fprintf(&text, "%-18s %s\n", "", c.Explanation)
		}
	}
	for _, gap := range r.ShownGaps() {
		_, _ = visible.Fprintln(&text, "not covered: "+gap)
	}
	if e := r.Entry; e != nil {
		visible.Fprintln(&text, strings.TrimSpace(fmt.Sprintf("%s %s %s %s", e.ID, e.Time, e.Kind, string(e.Payload))))
	}
	if r.Balance != nil {
		visible.Fprintln(&text, describeBalance(r.Balance))
	}
	for _, s := range r.Screened {
		visible.Fprintln(&text, s.String())
	}
	if len(r.Screened) > 1 {
		visible.Fprintln(&text, customersCaveat)
	}
	if r.Finding != nil && r.Finding.Meaning != "" {
		visible.Fprintln(&text, r.Finding.Meaning)
	}
	if r.Finding != nil && r.Finding.Advice != "" {
		visible.Fprintln(&text, r.Finding.Advice)
	}
	if r.TestRestore {
		visible.Fprintln(&text, noteOnTest)
	}
	_, err := io.WriteString(out, text.String()+r.Conclusion()+"\n")
	return err
}
