package exit

import (
	"errors"
	"fmt"

	"coffer/cluster"
)

// RefusedError says why a data directory is not opened. An operator decides.
type RefusedError struct {
	Reason string
	Cause  error // may be nil
}

func (e *RefusedError) Error() string { return "refused: " + e.Reason }

// Unwrap returns what was found.
func (e *RefusedError) Unwrap() error { return e.Cause }

// Refused returns a RefusedError, which ends the program with ExitRefused.
func Refused(format string, values ...any) error {
	return &RefusedError{Reason: fmt.Sprintf(format, values...)}
}

// ErrDiskFull stops a node while it can still write what ends it well.
var ErrDiskFull = errors.New("the disk is nearly full")

// The exit codes of the program (reliability, section 1.1).
const (
	ExitOK          = 0
	ExitFailed      = 1
	ExitUsage       = 2
	ExitRefused     = 3
	ExitUnreachable = 4
	ExitStorage     = 70
	ExitDiskFull    = 75

	ExitSignal = 128 // and the number of the signal that has ended the process
)

// Usage is a mistake in flags or environment.
type Usage struct{ Err error }

func (u Usage) Error() string { return u.Err.Error() }

// Unwrap returns what is wrong.
func (u Usage) Unwrap() error { return u.Err }

// CodeOf is the exit code of an error.
func CodeOf(err error) int {
	var usage Usage
	var own *RefusedError
	var log *cluster.Refused
	switch {
	case err == nil:
		return ExitOK
	case errors.As(err, &usage):
		return ExitUsage
	case errors.As(err, &own), errors.As(err, &log):
		return ExitRefused
	case errors.Is(err, ErrUnreachable):
		return ExitUnreachable
	case errors.Is(err, ErrDiskFull):
		return ExitDiskFull
	}
	return ExitFailed
}

// ErrUnreachable is returned when no node answers.
var ErrUnreachable = errors.New("the node cannot be reached")
