package banklink

import "testing"

// skipIfShort leaves a slow test out of the run with the race detector, which make test-race starts
// with -short. The detector would slow it five to ten times, and finds nothing where one call
// is made at a time or where another process does the work.
func skipIfShort(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("it runs without -short")
	}
}
