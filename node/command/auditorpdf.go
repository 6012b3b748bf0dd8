package command

import (
	"errors"
	"fmt"
	"os"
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
		return reportFile{}, fmt.Errorf("--pdf: %w", err)
	}
	return reportFile{file}, nil
}

// finish writes the report. It removes the file if that fails, or if there is no report.
func (f reportFile) finish(report *audit.Report, at time.Time) (err error) {
	if report != nil {
		err = books.WriteVerification(f.file, report, at)
	}
	err = errors.Join(err, f.file.Close())
	if report == nil || err != nil {
		return errors.Join(err, os.Remove(f.file.Name()))
	}
	return nil
}
