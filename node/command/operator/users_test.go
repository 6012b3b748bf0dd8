package operator

import (
	"strings"
	"testing"

	"coffer/http/admin"
)

func TestAPersonWithoutAnAddressIsListedByName(t *testing.T) {
	for _, c := range []struct {
		user admin.User
		want string
	}{
		{admin.User{Person: "p", Name: "Zoë Ames"}, `  "Zoë Ames"  sso `},
		{admin.User{Person: "p", Name: "a\tb\x1b[2J"}, `  "a\tb\x1b[2J"  sso `},
		{admin.User{Person: "p", Name: "Ann", Email: "ann@example.org"}, "  ann@example.org  sso "},
		{admin.User{Name: "Ann"}, "usr_1         no "},
	} {
		var out strings.Builder
		c.user.ID = "usr_1"
		if err := PrintUsers(&out, false, c.user); err != nil || !strings.Contains(out.String(), c.want) {
			t.Errorf("want %q, got %v and\n%s", c.want, err, &out)
		}
	}
}
