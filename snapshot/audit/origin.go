package audit

import (
	"regexp"
	"strings"
)

// epochSuffix is what a restore or a recovery appends to the ledger id: the epoch, which is at least 2, and a random tag.
// Origins that began before release 0.7 have no tag. That of a test restore begins with "test", and a long id cuts any tag short.
var epochSuffix = regexp.MustCompile(`/e(?:[2-9]|[1-9][0-9]+)(?:-(?:[0-9a-f]{1,12}|t|te|tes|test[0-9a-f]{0,12}))?$`)

// isTestOrigin reports whether an origin is that of a test restore, such as id/e2-test3f9a1c07b2de.
func isTestOrigin(origin string) bool { return strings.Contains(epochSuffix.FindString(origin), "-t") }

// isOriginOf knows the origins of a ledger: its id, and after a restore one such as id/e2-3f9a1c07b2de.
func isOriginOf(ledgerID, origin string) bool {
	suffix, hasID := strings.CutPrefix(origin, ledgerID)
	return hasID && epochSuffix.FindString(suffix) == suffix
}

// ledgerIDOf is an origin without its epoch and tag.
func ledgerIDOf(origin string) string {
	return epochSuffix.ReplaceAllString(origin, "")
}
