package offsite

import (
	"errors"
	"fmt"

	"coffer/node/exit"
	"coffer/node/offsite/place"
)

// The causes of a refusal. Each comes inside an exit.RefusedError.
var (
	ErrNoMark  = errors.New("it has no mark")
	ErrForeign = errors.New("it belongs to another cluster")
	ErrOutside = errors.New("the point is outside the ranges")
)

func refused(cause error, format string, values ...any) error {
	return &exit.RefusedError{Reason: fmt.Sprintf(format, values...), Cause: cause}
}

// DamagedError says that an object which is needed is missing, or is not what was written.
type DamagedError struct {
	Path  string // with the location of the store
	Cause error  // place.ErrMissing for one that is missing
}

func (e *DamagedError) Error() string {
	if errors.Is(e.Cause, place.ErrMissing) {
		return e.Path + " is missing"
	}
	return fmt.Sprintf("%s is damaged: %v", e.Path, e.Cause)
}

func (e *DamagedError) Unwrap() error { return e.Cause }

// IsDamage reports whether an error is about a missing or damaged object, and not about the place.
func IsDamage(err error) bool {
	_, damaged := errors.AsType[*DamagedError](err)
	return damaged
}

// Damaged returns the error about an object of this store.
func (a Address) Damaged(name string, cause error) error {
	return &DamagedError{Path: a.Path(name), Cause: cause}
}
