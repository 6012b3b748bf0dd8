package findings

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"coffer/http/admin"
	"coffer/node/keystore"
	"coffer/node/variables"
)

func soundNodes() (all []Answer) {
	for _, id := range []string{"a", "b", "c"} {
		all = append(all, Answer{admin.Member{ID: id, Voter: true, Reachable: true}, Report{Shared: Shared{"KEY": "one"}}})
	}
	return all
}

func TestReportsAreCompared(t *testing.T) {
	for name, c := range map[string]struct {
		change func(c *Answer)
		want   string
	}{
		"a sound cluster": {func(*Answer) {}, "[]"},
		"an empty report": {func(c *Answer) { c.Report = Report{} }, "[]"},
		"another secret":  {func(c *Answer) { c.Shared["KEY"] = "two" }, "[{disagreement  The nodes differ in KEY: a and b versus c."},
		"two voters":      {func(c *Answer) { c.Voter = false }, "[{voters  The cluster has 2 voting nodes"},
		"a silent node":   {func(c *Answer) { c.Reachable = false }, "[{silent c The node does not respond"},
		"one broken link": {func(c *Answer) { c.Silent = []string{"b"} }, "[{silent c The node gets no response from node b"},
	} {
		nodes := soundNodes()
		c.change(&nodes[2])
		if got := fmt.Sprint(Of(nodes)); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
	if found := Of(soundNodes()[:1]); len(found) > 0 {
		t.Errorf("a single node is not well: %v", found)
	}
}

func TestSecretsAreComparedAndNotRevealed(t *testing.T) {
	sharedOf := func(name, value string) Shared {
		given := map[string]string{"VEILNETX_SALT": strings.Repeat("s", 32), name: value}
		if name == variables.HMACKey {
			delete(given, variables.OlderHMACKey)
		}
		secrets, unreadable := keystore.SecretsFrom(func(name string) (string, bool) { return given[name], given[name] != "" })
		salt, _, invalid := keystore.ParseSalts(keystore.Secret(strings.Repeat("s", 32)))
		shared, err := SharedSecrets(&secrets, salt)
		if err = errors.Join(unreadable, invalid, err); err != nil {
			t.Fatal(err)
		}
		if strings.Contains(fmt.Sprint(shared), value[:16]) {
			t.Errorf("the report reveals %s", name)
		}
		return shared
	}
	var compared []string
	for _, v := range variables.FromFiles() {
		compared = append(compared, sharedOf(v.Name, strings.Repeat("0123456789abcdef", 4)).Changes(sharedOf(v.Name, strings.Repeat("fedcba9876543210", 4)))...)
	}
	for name, want := range map[string]bool{
		"AUTH_JWT_SECRET": true, "VEILNETX_SALT": true, "COFFER_DATA_KEY": true, "COFFER_CHAIN_KEY": true, "COFFER_OIDC_ROLES": true,
		"AWS_SECRET_ACCESS_KEY": false, "SMTP_PASS": false,
	} {
		if slices.Contains(compared, name) != want {
			t.Errorf("%s is compared: want %v", name, want)
		}
	}
}
