package command

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"coffer/http/service/books"
	"coffer/snapshot/audit"
)

// reportFile is the PDF of a verification. It is created before the verification moves the pin, because a second run could
// no longer report from where the pin has moved.
type reportFile struct{ file *os.File }

// createReportFile never replaces a file, which may be the report of an earlier audit.
func createReportFile(path string) (reportFile, error) {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, os.ErrExist) {
		return reportFile{}, fmt.Errorf("--pdf: %s already exists, and nothing was verified; choose another name", path)
	}
	if err != nil {
		return reportFile{}, fmt.Errorf("--pdf: the report cannot be written, so nothing was verified: %w", err)
	}
	return reportFile{file}, nil
}

// finish writes the report. It removes the file if that fails, or if there is no report.
func (f reportFile) finish(report *audit.Report, at time.Time) (err error) {
	if report != nil {
		err = verificationOf(report, at).WritePDF(f.file)
	}
	err = errors.Join(err, f.file.Close())
	if report == nil || err != nil {
		return errors.Join(err, os.Remove(f.file.Name()))
	}
	return nil
}

// verdictWords say what the last line of a verification means.
var verdictWords = map[string]string{
	"verified":   "Verified: no check has failed.",
	"REFUSED":    "REFUSED: a check has failed, so do not rely on this export.",
	"NOT JUDGED": "NOT JUDGED: the export could not be checked.",
}

// verificationOf words a report for the PDF, whatever its verdict.
func verificationOf(r *audit.Report, at time.Time) *books.Verification {
	v := &books.Verification{At: at, Facts: r.Facts(), Verdict: verdictWords[r.Conclusion()], TotalsNote: r.TotalsNote()}
	if r.Finding != nil {
		v.Finding = r.Finding.Meaning + " " + r.Finding.Advice
	}
	for _, gap := range r.ShownGaps() {
		v.NotCovered = append(v.NotCovered, strings.ToUpper(gap[:1])+gap[1:]+".")
	}
	for _, c := range r.ShownChecks() {
		v.Checks = append(v.Checks, books.VerifiedCheck(c))
	}
	if r.Snapshot == nil {
		return v
	}
	v.Proved = r.Snapshot.Proved
	for _, l := range r.Snapshot.Ledgers {
		v.Ledgers = append(v.Ledgers, books.VerifiedLedger{Heading: l.Heading(), Rows: l.Rows()})
	}
	return v
}
