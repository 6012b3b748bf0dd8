package upgrade

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/modules"
	"coffer/http/api/secret"
	"coffer/node/upgrade/legacy"
	"coffer/store"
)

// converted converts a state that fill has written with the tables of 8e3049b.
func converted(t *testing.T, fill func(put func(name string, key store.ID, row any))) (v *store.View, warnings []string) {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	applied := store.Applied{Index: 5, Term: 1, Version: Version, Time: store.Time(2 * store.Day), Elapsed: store.Time(2 * store.Day)}
	var shapes []store.Shape
	writers := map[string]func(*store.Batch, store.ID, any){}
	for _, old := range tables {
		var key store.ID
		switch legacy.Shape(old.name).(type) {
		case *store.RawJournal:
			shapes = append(shapes, legacy.Shape(old.name))
		case *store.Partitioned[store.ID, struct{}]:
			table := store.NewPartitioned(old.name, func(*request) store.ID { return key })
			shapes = append(shapes, table)
			writers[old.name] = func(b *store.Batch, id store.ID, row any) { key = id; table.Put(b, row.(request).At, row.(request)) }
		default:
			table := store.NewTable(old.name, func(*store.Raw) store.ID { return key })
			shapes = append(shapes, table)
			writers[old.name] = func(b *store.Batch, id store.ID, row any) { key = id; table.Put(b, store.Encode(row)) }
		}
	}
	schema, err := store.NewSchema(shapes...)
	must(err)
	from := store.Options{Path: filepath.Join(t.TempDir(), "old.db"), Schema: schema}
	db, err := store.Open(from)
	must(err)
	b := db.Begin()
	writers["system.cluster"](b, "cluster", fsm.Cluster{ID: "cluster"})
	fill(func(name string, key store.ID, row any) { writers[name](b, key, row) })
	b.Merge()
	db.Commit(applied)
	must(db.Close())

	from.Schema = Schema()
	old, err := store.Inspect(from)
	must(err)
	to := store.Options{Path: filepath.Join(t.TempDir(), "new.db")}
	to.Schema, err = fsm.Schema(modules.All())
	must(err)
	must(errors.Join(Convert(t.Context(), old, to, applied, Options{
		DataKeys: func(bool) (*secret.DataKeys, error) { return secret.NewDataKeys("a data key for the tests of Convert") },
		Warn:     func(text string) { warnings = append(warnings, text) },
	}), old.Close()))
	db, err = store.Inspect(to)
	must(err)
	v = db.Latest()
	t.Cleanup(func() { v.Close(); must(db.Close()) })
	return v, warnings
}

func TestMoreRowsThanOneCommitHoldsAllArrive(t *testing.T) {
	const users = 2*entryRows + 7
	v, _ := converted(t, func(put func(string, store.ID, any)) {
		for i := range users {
			id := store.ID(fmt.Sprintf("usr_%05d", i))
			put("identity.users", id, oldUser{ID: id, Email: string(id) + "@example.org", CreatedAt: 1})
		}
	})
	listed := 0
	for range identity.Users(v, identity.AEVION, nil) {
		listed++
	}
	if keys := identity.KeyVersions(v)[0].Wraps; listed != users || identity.Count(v) != users || keys != users+1 || v.Index() != 5 {
		t.Errorf("%d users are listed and %d counted, with %d keys at index %d", listed, identity.Count(v), keys, v.Index())
	}
}

func TestOfTwoSpellingsTheCanonicalOneKeepsTheAddress(t *testing.T) {
	v, warnings := converted(t, func(put func(string, store.ID, any)) {
		put("identity.users", "usr_1", oldUser{ID: "usr_1", Email: "fay@bücher.example"})
		put("identity.users", "usr_2", oldUser{ID: "usr_2", Email: "fay@xn--bcher-kva.example"})
		put("identity.users", "usr_3", oldUser{ID: "usr_3", Email: "no,longer@valid.example"})
	})
	if len(warnings) != 1 || !strings.Contains(warnings[0], "usr_1 cannot sign in") || identity.Count(v) != 3 {
		t.Errorf("%d users, with the warnings %q", identity.Count(v), warnings)
	}
}

func TestRequestsGoOnAgeing(t *testing.T) {
	result := store.Encode(struct {
		Rows []int64 `cbor:"1,keyasint"`
	}{})
	ago := func(hours int64) store.Time { return store.Time(2*store.Day - hours*store.Hour) }
	v, _ := converted(t, func(put func(string, store.ID, any)) {
		put("system.requests", "young", request{ID: fsm.RequestID{1}, BodyHash: [32]byte{1}, At: ago(23), Outcome: fsm.Outcome{Result: result}})
		put("system.requests", "too old", request{ID: fsm.RequestID{2}, BodyHash: [32]byte{1}, At: ago(24), Outcome: fsm.Outcome{Result: result}})
		put("system.requests", "without a key", request{ID: fsm.RequestID{3}, At: ago(1)})
	})
	for _, c := range []struct {
		id    fsm.RequestID
		hours int64
		want  bool
	}{
		{fsm.RequestID{1}, 24, true}, {LastRequest, 24, true}, {fsm.RequestID{1}, 23, false}, {LastRequest, 23, false},
		{fsm.RequestID{2}, 48, false}, {fsm.RequestID{3}, 48, false},
	} {
		if got := fsm.Remembers(v, c.id, c.hours*store.Hour); got != c.want {
			t.Errorf("request %s is remembered for %d hours: %v", c.id, c.hours, got)
		}
	}
}

func FuzzDecryptField(f *testing.F) {
	f.Add("a key", "enc:v1:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")
	f.Add("", "in clear")
	f.Fuzz(func(t *testing.T, key, stored string) {
		text, err := decryptField(key, stored, "place")
		if marked := strings.HasPrefix(stored, "enc:v1:"); marked == (err == nil) || !marked && text != stored {
			t.Errorf("%q reads as %q: %v", stored, text, err)
		}
	})
}
