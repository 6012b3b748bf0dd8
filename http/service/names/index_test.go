package names

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/store"
)

const oldKey, newKey = "the-first-data-key-of-this-bank-0123456789", "the-second-data-key-of-this-bank-9876543210"

// namedBank has customers whose names are encrypted.
type namedBank struct {
	*bank.Bank
	keys *personal.Keys
}

type viewer struct{ *bank.Bank }

func (r viewer) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) (err error) {
	r.Bank.Read(func(v *store.View) { err = read(v) })
	return err
}

func open(t testing.TB, o fsmtest.Options) *namedBank {
	b := &namedBank{Bank: bank.New(t, o)}
	b.keys = b.given(oldKey)
	first, err := b.keys.First()
	b.check(err)
	b.AsNode(func() { fsmtest.Must(b.Machine, identity.UseKeyVersion, first) })
	return b
}

func (b *namedBank) check(err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}

func (b *namedBank) given(dataKeys string) *personal.Keys {
	given, err := secret.NewDataKeys(dataKeys)
	b.check(err)
	keys, err := personal.New(personal.Options{Given: given, Reader: viewer{b.Bank}})
	b.check(err)
	return keys
}

func (b *namedBank) registration(name string) identity.Register {
	key, wrapped, err := b.keys.Draw(context.Background())
	b.check(err)
	return identity.Register{Email: key.ID(), Name: key.Seal(name), Hash: "$argon2id$test", Key: wrapped}
}

// joins registers a customer, and acts as them.
func (b *namedBank) joins(tenant, name string) store.ID {
	b.As(fsm.Actor{Tenant: tenant})
	in := fsmtest.Must(b.Machine, identity.RegisterUser, b.registration(name))
	b.As(fsm.Actor{Kind: fsm.User, Tenant: tenant, ID: string(in.User.ID), Session: string(in.Session)})
	return in.User.ID
}

// crowd registers customers of AEVION who are all called Smith.
func (b *namedBank) crowd(count int) {
	b.As(fsm.Actor{Tenant: identity.AEVION})
	var batch []fsm.Request
	for i := range count {
		batch = append(batch, fsmtest.Request(b.Machine, identity.RegisterUser, b.registration(fmt.Sprintf("Zoë%d Middle%d Smith", i, i%1000))))
		if len(batch) == 100 || i == count-1 {
			b.Apply(batch...)
			batch = nil
		}
	}
}

func (b *namedBank) rename(name string) {
	key, err := b.keys.Of(context.Background(), store.ID(b.Actor.ID))
	b.check(err)
	fsmtest.Must(b.Machine, identity.RenameUser, identity.Rename{Name: key.Seal(name)})
}

func (b *namedBank) step(x *Index) (current bool) {
	b.Helper()
	b.Read(func(v *store.View) {
		var err error
		current, err = x.Step(v)
		b.check(err)
	})
	return current
}

func (b *namedBank) catchUp(x *Index) (steps int) {
	for steps = 1; !b.step(x); steps++ {
		if steps > 100_000 {
			b.Fatal("the index never becomes current")
		}
	}
	return steps
}

// finds lists the customers of AEVION with a name, as a search does.
func (b *namedBank) finds(x *Index, query string) (found []store.ID) {
	b.catchUp(x)
	b.Read(func(v *store.View) {
		for _, id := range x.Candidates(identity.AEVION, Words(query), nil, 2000) {
			u, _ := identity.Get(v, identity.TenantOf(v, id), id)
			has, err := Of(v, x.keys.In(v), &u)
			b.check(err)
			if Fits(has.Account, Words(query)) || Fits(has.Legal, Words(query)) {
				found = append(found, id)
			}
		}
	})
	return found
}

func TestCustomersAreFoundWhoJoinedBeforeTheIndexInAnyVersion(t *testing.T) {
	for version := uint32(1); version <= fsm.NewestVersion; version++ {
		b := open(t, fsmtest.Options{Version: version})
		ann := b.joins(identity.AEVION, "Ann Lee")
		b.joins(identity.VirtuOZ, "Ann Lee")
		x := New(b.keys)
		b.Equal(b.finds(x, "lee"), []store.ID{ann})
		bob := b.joins(identity.AEVION, "Bob Lee")
		b.Equal(b.finds(x, "lee"), []store.ID{bob, ann})
	}
}

func TestAChangedNameAndThatOfAnIdentityCheckAreFollowed(t *testing.T) {
	b := open(t, fsmtest.Options{})
	x, ann := New(b.keys), b.joins(identity.AEVION, "Annie Lee")
	b.catchUp(x)
	b.rename("Annie Roe")
	b.Equal(b.finds(x, "roe"), []store.ID{ann})
	b.Equal(x.entries[0].filter == filterOf(x.seed, []string{"annie", "roe"}), true)
	b.Verify()
	b.Equal(b.finds(x, "example ann"), []store.ID{ann})
}

func TestWhoLeavesIsForgottenEvenWhileAuditorsKeepTheirData(t *testing.T) {
	for _, verified := range []bool{false, true} {
		b := open(t, fsmtest.Options{})
		x, ann := New(b.keys), b.joins(identity.AEVION, "Ann Lee")
		if verified {
			b.Verify()
		}
		b.Equal(b.finds(x, "ann"), []store.ID{ann})
		fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
		b.Equal(len(b.finds(x, "ann")), 0)
		b.Equal(x.entries[0].filter == filter{}, true)
		restarted := New(b.keys)
		b.catchUp(restarted)
		b.Equal(len(restarted.entries), 0)
	}
}

func TestNamesAreFoundAfterTheDataKeyWasReplaced(t *testing.T) {
	b := open(t, fsmtest.Options{})
	ann, both := b.joins(identity.AEVION, "Ann Lee"), b.given(newKey+","+oldKey)
	running, restarted := New(both), New(b.given(newKey))
	b.catchUp(running)
	b.Read(func(v *store.View) {
		current, err := restarted.Step(v)
		b.Equal([]bool{current, errors.Is(err, secret.ErrDataKey)}, []bool{false, true})
	})
	b.AsNode(func() {
		fsmtest.Must(b.Machine, identity.UseKeyVersion, identity.NewVersion{Fingerprint: both.Given.Newest()})
		var rewrapped []identity.WrappedKey
		var err error
		b.Read(func(v *store.View) { rewrapped, err = both.Rewrap(v, 10) })
		b.check(err)
		fsmtest.Must(b.Machine, identity.RewrapDataKeys, identity.Rewrapped{Keys: rewrapped})
	})
	b.Equal(b.finds(running, "lee"), []store.ID{ann})
	b.Equal(b.finds(restarted, "lee"), []store.ID{ann})
}

func TestAStepWithAnOlderViewChangesNothing(t *testing.T) {
	b := open(t, fsmtest.Options{})
	x, ann := New(b.keys), b.joins(identity.AEVION, "Ann Lee")
	older := b.View()
	b.rename("Ann Roe")
	b.catchUp(x)
	_, err := x.Step(older)
	older.Close()
	b.check(err)
	b.Equal(b.finds(x, "roe"), []store.ID{ann})
}

func TestManyOfOneNameComeOnceEachAndTheNewestFirst(t *testing.T) {
	b := open(t, fsmtest.Options{Unchecked: true})
	b.crowd(2*perStep + 10)
	x := New(b.keys)
	b.Equal(b.step(x), false)
	late := b.joins(identity.AEVION, "Late Smith")
	b.Equal(b.catchUp(x), 2)
	var want, got []store.ID
	b.Read(func(v *store.View) {
		for _, u := range identity.Users(v, identity.AEVION, nil) {
			want = append(want, u.ID)
		}
	})
	var after store.Cursor
	for range len(want)/50 + 1 {
		for cursor, id := range x.Candidates(identity.AEVION, []string{"smith"}, after, 50) {
			got, after = append(got, id), slices.Clone(cursor)
		}
	}
	b.Equal(got, want)
	b.Equal(got[0], late)
}

func TestAnIndexThatFellBehindTheArchiveReadsAllUsersAgain(t *testing.T) {
	b := open(t, fsmtest.Options{Unchecked: true})
	x, ann := New(b.keys), b.joins(identity.AEVION, "Ann Lee")
	b.catchUp(x)
	b.rename("Ann Roe")
	b.crowd(store.DropRows)
	b.HistoryAway(identity.AuditHistory)
	b.Read(func(v *store.View) {
		_, archived := concerned(v, x.progress.followed, x.progress.followed+1)
		b.Equal(archived != nil, true)
	})
	b.Equal(b.finds(x, "roe"), []store.ID{ann})
}

// BenchmarkIndex reports what the index costs for each of 100,000 customers, and how long a search of it takes.
func BenchmarkIndex(t *testing.B) {
	const customers = 100_000
	b := open(t, fsmtest.Options{Unchecked: true})
	b.crowd(customers)
	b.Reopen(true)
	x, began := New(b.keys), time.Now()
	b.catchUp(x)
	took, size := time.Since(began), bytesOf(x)
	for query, want := range map[string]int{"smith": 2000, "zoe777": 1} {
		t.Run(query, func(t *testing.B) {
			for t.Loop() {
				if found := len(x.firstCursors(identity.AEVION, filterOf(x.seed, Words(query)), nil, 2000)); found < want {
					t.Fatalf("%d are found", found)
				}
			}
			t.ReportMetric(size/customers, "B/customer")
			t.ReportMetric(float64(took.Microseconds())/customers, "µs/customer")
		})
	}
}

// bytesOf is the memory of a copy of the index, with the same room to grow.
func bytesOf(x *Index) float64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	copied := []any{make([]entry, 0, cap(x.entries)), make([]byte, 0, cap(x.cursors)), maps.Clone(x.positions)}
	runtime.ReadMemStats(&after)
	runtime.KeepAlive(copied)
	return float64(after.TotalAlloc - before.TotalAlloc)
}
