package contract

import (
	"fmt"
	"testing"

	"coffer/node/command/operator"
)

// An operator can name everybody by address who could register it.
func TestOperatorsFindEveryAddress(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	n := startAPIIn(t, dir, nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	for _, address := range []string{"a?b#c%2f@example.org", "a/b@example.org"} {
		must[any](t, c, "POST", "/api/auth/register", "", fmt.Sprintf(`{"email":%q,"password":"correct horse"}`, address))
		if _, err := operator.NewOperator(dir).ChangeUser(t.Context(), "suspend", "aevion", address, ""); err != nil {
			t.Errorf("suspend %s: %v", address, err)
		}
	}
}
