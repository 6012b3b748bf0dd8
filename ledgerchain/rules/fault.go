package rules

import "fmt"

// Fault is a rule that is broken.
type Fault struct {
	Reason   string
	Index    *uint64 // of the entry, if the fault lies in one
	Expected string
	Found    string
}

func broken(reason string, expected, found any) *Fault {
	return &Fault{Reason: reason, Expected: fmt.Sprint(expected), Found: fmt.Sprint(found)}
}

func (f *Fault) at(index uint64) *Fault {
	if f != nil && f.Index == nil {
		f.Index = new(index)
	}
	return f
}

// Err returns the fault as an error, and nil for none.
func (f *Fault) Err() error {
	switch {
	case f == nil:
		return nil
	case f.Index == nil:
		return fmt.Errorf("%s: expected %s, found %s", f.Reason, f.Expected, f.Found)
	}
	return fmt.Errorf("entry %d: %s: expected %s, found %s", *f.Index, f.Reason, f.Expected, f.Found)
}
