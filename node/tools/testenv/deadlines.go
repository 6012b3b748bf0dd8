package testenv

import "os"

// Deadlines reports whether tests judge how long the product takes, as for a failover.
// That needs an otherwise idle machine, so they do it only if DEADLINES or FAULTS is set.
func Deadlines() bool {
	return os.Getenv("DEADLINES") != "" || os.Getenv("FAULTS") != ""
}
