package node

import (
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coffer/http/admin"
	"coffer/http/api/personal"
	"coffer/node/command/operator"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/keystore"
)

// What an operator writes was never encrypted: it is shown as it is, even where it is
// a text of somebody else's, or names a key and cannot be decrypted.
func TestASettingThatLooksEncryptedIsNeverDecrypted(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	h := mustHost(t, dir)
	defer h.end(t)
	key, err := h.Personal().Of(t.Context(), "")
	if err != nil {
		t.Fatal(err)
	}
	c := operators{t, operator.NewOperator(dir)}
	sealed := key.Seal("somebody's name")
	for _, value := range []string{sealed, sealed[:len("enc1:")+len(key.ID())] + "AAAA"} {
		c.done("POST", "/admin/v1/settings", `{"changes":[{"name":"FRONTEND_URL","value":"`+value+`"},{"name":"QPAYNET_ADMIN_EMAILS","value":"ann@example.org"}]}`)
		var all admin.Settings
		if err := json.Unmarshal(c.done("GET", "/admin/v1/settings", ""), &all); err != nil {
			t.Fatal(err)
		}
		shown := map[string]string{}
		for _, s := range all.Settings {
			shown[s.Name] = s.Value
		}
		if got := [...]string{shown["FRONTEND_URL"], shown["QPAYNET_ADMIN_EMAILS"]}; got != [...]string{value, "ann@example.org"} {
			t.Errorf("shown as %q after %q", got, value)
		}
	}
}

const oldKey, newKey = "an-old-data-key-of-32-characters-or-so", "a-new-data-key-of-32-characters-or-so"

// withDataKeys gives a node data keys of the test.
func withDataKeys(keys string) func(*Config) {
	return func(c *Config) {
		c.Secrets.Salt, c.Secrets.Data = "a-chain-salt-of-32-characters-or-so", keystore.Secret(keys)
	}
}

// The hash of a number of twelve digits is no secret to who can try them all. Salt and
// state are not enough for that, and a new data key changes no hash.
func TestHashesOfPeopleDependOnTheDataKeyOfTheirAppliance(t *testing.T) {
	t.Parallel()
	root := t.TempDir()
	hash := func(name, keys string, use func()) string {
		h := mustHost(t, filepath.Join(root, name), withDataKeys(keys))
		defer h.end(t)
		use()
		hash, err := h.Personal().Hash(t.Context(), personal.Number, "870101300123")
		if err != nil {
			t.Fatal(err)
		}
		return hash
	}
	nothing := func() {}
	first := hash("one", oldKey, nothing)
	if other := hash("other", oldKey, nothing); other == first {
		t.Error("two appliances with the same secrets have the same hashes")
	}
	replaced := hash("one", newKey+","+oldKey, func() {
		if err := operator.RotateKeys(t.Context(), filepath.Join(root, "one"), io.Discard); err != nil {
			t.Fatal(err)
		}
	})
	if after := hash("one", newKey, nothing); replaced != first || after != first {
		t.Errorf("the hash was %s, then %s, and is %s", first, replaced, after)
	}
}

// After a crash state.db is older than the log, which holds the end of the old key.
func TestANodeNeedsNoDataKeyThatItsLogHasReplaced(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	mustHost(t, dir, withDataKeys(oldKey)).end(t)
	h := mustHost(t, dir, withDataKeys(newKey+","+oldKey))
	if err := operator.RotateKeys(t.Context(), dir, io.Discard); err != nil {
		t.Fatal(err)
	}
	before, err := os.ReadFile(filepath.Join(dir, datadir.StateFile)) // nothing is flushed yet
	if err != nil {
		t.Fatal(err)
	}
	h.end(t)
	if err := os.WriteFile(filepath.Join(dir, datadir.StateFile), before, 0o600); err != nil {
		t.Fatal(err)
	}
	mustHost(t, dir, withDataKeys(newKey)).end(t)
	if h, err := host(t, dir, withDataKeys(oldKey)); h.exitCode(err) != exit.ExitRefused {
		t.Errorf("with the old key alone: %v", err)
	}
}

// Members that lack a key in use serve nobody.
func TestNoDataKeyIsPutInUseThatAMemberLacks(t *testing.T) {
	t.Parallel()
	c, nodes := hostCluster(t)
	defer func() {
		for _, h := range nodes {
			h.end(t)
		}
	}()
	giveBoth := func(id string) {
		dir, address := nodes[id].config.DataDir, nodes[id].port.Addr().String()
		nodes[id].end(t)
		old, err := os.ReadFile(filepath.Join(dir, datadir.SecretsDir, keystore.DataKeyFile))
		if err != nil {
			t.Fatal(err)
		}
		nodes[id] = hostPeer(t, dir, address, func(c *Config) { c.Secrets.Data = keystore.Secret(newKey + "," + string(old)) })
	}
	for _, step := range [][2]string{{"node-1", `"node-2, node-3"`}, {"node-2", `"node-3"`}} {
		giveBoth(step[0])
		if answer := c.ask(409, "data_key_missing", "POST", "/admin/v1/keys/rotate", ""); !strings.Contains(string(answer), step[1]) {
			t.Errorf("refused with %s, want it to name %s", answer, step[1])
		}
	}
	giveBoth("node-3")
	c.done("POST", "/admin/v1/keys/rotate", "")
}
