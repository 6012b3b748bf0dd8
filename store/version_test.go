package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"go.etcd.io/bbolt"

	"coffer/node/tools/testenv"
)

// laterCity is a city as the next release has it.
type laterCity struct {
	Name    string `cbor:"1,keyasint"`
	Country string `cbor:"2,keyasint"`
	People  int64  `cbor:"3,keyasint"`
	Code    string `cbor:"4,keyasint,omitempty"`
	Mayor   string `cbor:"5,keyasint,omitempty" since:"2"`
}

// laterAtlas is the atlas of the next release, with one addition of every kind.
type laterAtlas struct {
	cities    *Table[Text, laterCity]
	byPeople  *Index[Text, laterCity, Uint64]
	byName    *Unique[Text, laterCity, Text]
	rivers    *Table[ID, visit]
	byMouth   *Index[ID, visit, Text]
	floods    *Journal[visit]
	forecasts *Partitioned[ID, visit]
	options   Options
}

func newLaterAtlas(t *testing.T, path string) *laterAtlas {
	before, a := newAtlas(t), &laterAtlas{}
	a.cities = NewTable("atlas.cities", func(c *laterCity) Text { return Text(c.Name) })
	AddIndex(a.cities, "country", func(c *laterCity) (Pair[Text, Uint64], bool) {
		return PairOf(Text(c.Country), Uint64(c.People)), c.People > 0
	})
	AddUnique(a.cities, "code", func(c *laterCity) (Text, bool) { return Text(c.Code), c.Code != "" })
	a.byPeople = AddIndex(a.cities, "people", func(c *laterCity) (Uint64, bool) { return Uint64(c.People), c.People%5 != 0 }).Since(2)
	a.byName = AddUnique(a.cities, "upper", func(c *laterCity) (Text, bool) { return Text(strings.ToUpper(c.Name)), true }).Since(2)
	a.rivers = NewTable("atlas.rivers", func(v *visit) ID { return ID(v.ID) }).Since(2)
	a.byMouth = AddIndex(a.rivers, "mouth", func(v *visit) (Text, bool) { return Text(v.City), true })
	a.floods = NewJournal[visit]("atlas.floods").Since(2)
	a.forecasts = NewPartitioned("atlas.forecasts", func(v *visit) ID { return ID(v.ID) }).Since(2)
	schema, err := NewSchema(before.visits, before.log, before.notes, a.cities, a.rivers, a.floods, a.forecasts)
	must(t, err)
	a.options = Options{
		Path: path, Schema: schema.UpTo(2), Stamp: []byte("atlas"), Program: "next", FlushInterval: time.Hour,
		Fatal: func(err error) { t.Error(err) }, Logger: slog.New(slog.DiscardHandler),
	}
	return a
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (a *laterAtlas) open(t *testing.T) *DB {
	t.Helper()
	db, err := Open(a.options)
	must(t, err)
	return db
}

// commitEntry commits one command, with the version that is in force after it.
func commitEntry(db *DB, command func(b *Batch)) {
	b := db.Begin()
	command(b)
	b.Merge()
	db.Commit(Applied{Index: db.Published() + 1, Term: 1, Version: VersionOf(b)})
}

func (a *laterAtlas) writeAll(b *Batch) {
	a.cities.Put(b, laterCity{Name: "Samara", Country: "RU", People: 7, Mayor: "somebody"})
	a.rivers.Put(b, visit{ID: "volga", City: "Astrakhan"})
	a.floods.Add(b, visit{ID: "volga"})
	a.forecasts.Put(b, Time(3*Hour), visit{ID: "volga"})
	a.forecasts.Drop(b, Time(2*Hour))
}

// readAll tells of each addition whether it holds what writeAll writes.
func (a *laterAtlas) readAll(r Reader) []bool {
	samara, _ := a.cities.Get(r, "Samara")
	_, forecast := a.forecasts.Get(r, "volga")
	indexed := false
	for range a.byMouth.Scan(r, Text("Astrakhan"), nil) {
		indexed = true
	}
	return []bool{samara.Mayor != "", a.rivers.Has(r, "volga"), indexed, a.floods.Length(r) > 0, forecast}
}

// inspect checks the whole file as verify does, and wants all additions or none.
func (a *laterAtlas) inspect(t *testing.T, additions bool) {
	t.Helper()
	db, err := Inspect(a.options)
	must(t, err)
	v := db.Latest()
	v.Check(func(p Problem) { t.Error(p) }, func(Checked) {})
	v.CheckPages(func(err error) { t.Error(err) })
	if got := a.readAll(v); slices.Contains(got, !additions) {
		t.Errorf("the additions are %v, want all %t", got, additions)
	}
	v.Close()
	must(t, db.Close())
}

// copied builds another file of the rows, as a backup or a compaction does.
func (a *laterAtlas) copied(t *testing.T, version uint32) (*laterAtlas, error) {
	db, err := Inspect(a.options)
	must(t, err)
	defer func() { must(t, db.Close()) }()
	e, err := db.Export()
	must(t, err)
	defer e.Close()
	second := newLaterAtlas(t, filepath.Join(t.TempDir(), "state.db"))
	file, err := Build(second.options)
	must(t, err)
	must(t, e.Rows(file.Add))
	return second, file.Finish(Applied{Index: e.Applied().Index, Term: 1, Version: version})
}

func TestBeforeItsVersionNothingNewReachesTheFile(t *testing.T) {
	for _, limit := range []int64{0, -1} { // verified at once, or as it is read
		old := newArchive(t)
		a := newLaterAtlas(t, old.place(t, old.file))
		a.options.verifyLimit = limit
		a.inspect(t, false)
		db := a.open(t)
		commitEntry(db, func(b *Batch) {
			if a.writeAll(b); slices.Contains(a.readAll(b), true) {
				t.Errorf("a command reads %v of what its version lacks", a.readAll(b))
			}
		})
		must(t, db.Close())
		a.inspect(t, false)
		second, err := a.copied(t, 1)
		must(t, err)
		for _, path := range []string{a.options.Path, second.options.Path} {
			back := old.open(t, path, 1<<20)
			v := back.Latest()
			v.Check(func(p Problem) { t.Error(p) }, func(Checked) {})
			if samara, _ := old.cities.Get(v, "Samara"); samara.People != 7 {
				t.Errorf("the release before reads %+v", samara)
			}
			v.Close()
			must(t, back.Close())
		}
	}
}

// finalized is a file of the release before, put at version 2 and written to in one entry.
func finalized(t *testing.T) (*archive, *laterAtlas) {
	old := newArchive(t)
	a := newLaterAtlas(t, old.place(t, old.file))
	db := a.open(t)
	b := db.Begin()
	b.Activate(2)
	b.Merge()
	commitEntry(db, a.writeAll)
	must(t, db.Close())
	return old, a
}

func TestBucketsAppearWithTheirVersion(t *testing.T) {
	_, a := finalized(t)
	a.inspect(t, true)
	second, err := a.copied(t, 2)
	must(t, err)
	second.inspect(t, true)
	if _, err := a.copied(t, 1); err == nil || !strings.Contains(err.Error(), "rows of version 2") {
		t.Errorf("a state of version 1 with later rows: %v", err)
	}
}

func TestADiscardedCommandPutsNoVersionInForce(t *testing.T) {
	a := newLaterAtlas(t, filepath.Join(t.TempDir(), "state.db"))
	db := a.open(t)
	b := db.Begin()
	b.Activate(2)
	b.Discard()
	commitEntry(db, a.writeAll)
	if db.Version() != 1 {
		t.Errorf("version %d is in force", db.Version())
	}
	must(t, db.Close())
	a.inspect(t, false)
}

func TestDataOfALaterVersionIsCalledTooNew(t *testing.T) {
	old, a := finalized(t)
	a.options.Program = "" // a tool that writes without a name leaves the one that is there
	db := a.open(t)
	commitEntry(db, a.writeAll)
	must(t, db.Close())
	for name, open := range map[string]func(Options) (*DB, error){"open": Open, "inspect": Inspect} {
		_, err := open(Options{Path: a.options.Path, Schema: old.schema.UpTo(1), Stamp: []byte("atlas")})
		got, tooNew := errors.AsType[*TooNewError](err)
		if !tooNew || *got != (TooNewError{Release: "next", Version: 2, Format: 2, Newest: 1}) || strings.Contains(err.Error(), "damaged") {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestABucketThatWasLostIsNotMadeAnew(t *testing.T) {
	old, a := finalized(t)
	old.file = mustRead(t, a.options.Path)
	for _, name := range []string{"atlas.notes", "atlas.rivers"} {
		a.options.Path = old.place(t, old.edited(t, func(tx *bbolt.Tx) error { return tx.DeleteBucket([]byte(name)) }))
		if _, err := Open(a.options); err == nil || !strings.Contains(err.Error(), name+" is missing") {
			t.Errorf("without %s: %v", name, err)
		}
	}
}

// Steps alternate with changes on both sides of the last row that was entered, with commands
// that are discarded, and with restarts. The file passes its check after every step.
func TestAnIndexOverOldRowsIsFilledInSteps(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 0))
	_, a := finalized(t)
	db := a.open(t)
	change := func(b *Batch) {
		for range random.IntN(6) {
			name := fmt.Sprintf("city-%04d", random.IntN(120))
			if random.IntN(4) == 0 {
				a.cities.Delete(b, Text(name))
			} else {
				a.cities.Put(b, laterCity{Name: name, People: random.Int64N(50)})
			}
		}
	}
	steps := 0
	for filling := true; filling; steps++ {
		b := db.Begin()
		change(b)
		FillIndexes(b, 9)
		b.Discard()
		commitEntry(db, func(b *Batch) { change(b); FillIndexes(b, 9); change(b) })
		if random.IntN(8) == 0 {
			must(t, db.Close())
			db = a.open(t)
		}
		v := db.Latest()
		v.Check(func(p Problem) { t.Fatalf("after step %d: %v", steps, p) }, func(Checked) {})
		if filling = len(Filling(v)) > 0; filling == (a.byPeople.Ready(v) && a.byName.Ready(v)) {
			t.Fatalf("%v are filled, and Ready says otherwise", Filling(v))
		}
		v.Close()
	}
	commitEntry(db, change)
	v := db.Latest()
	var want, got []string
	for _, c := range a.cities.Scan(v, All{}, nil) {
		if found, ok := a.byName.Get(v, Text(strings.ToUpper(c.Name))); !ok || found != c {
			t.Errorf("the unique index has %+v for %+v", found, c)
		}
		if c.People%5 != 0 {
			want = append(want, c.Name)
		}
	}
	for _, c := range a.byPeople.Scan(v, All{}, nil) {
		got = append(got, c.Name)
	}
	if slices.Sort(got); !slices.Equal(got, want) || steps < 15 {
		t.Errorf("after %d steps the index has %v, the table %v", steps, got, want)
	}
	v.Close()
	must(t, db.Close())
}

func panicOf(run func()) (text string) {
	defer func() { text = fmt.Sprint(recover()) }()
	run()
	return ""
}

func TestAnIndexIsNotReadBeforeItIsReady(t *testing.T) {
	_, a := finalized(t)
	db := a.open(t)
	v := db.Latest()
	for _, read := range []func(){
		func() { a.byName.Get(v, "SAMARA") },
		func() { a.byPeople.Scan(v, All{}, nil)(func(Cursor, laterCity) bool { return true }) },
		func() { a.byPeople.Keys(v, All{}, nil)(func(Uint64, Text) bool { return true }) },
	} {
		if got := panicOf(read); !strings.Contains(got, "before it is ready") {
			t.Errorf("a read ends with %s", got)
		}
	}
	v.Close()
	must(t, db.Close())
}

func TestAnIndexOverAnEmptyTableIsReadyAtOnce(t *testing.T) {
	a := newLaterAtlas(t, filepath.Join(t.TempDir(), "state.db"))
	db := a.open(t)
	commitEntry(db, func(b *Batch) {
		b.Activate(2)
		a.writeAll(b)
		if samara, found := a.byName.Get(b, "SAMARA"); !found || len(Filling(b)) > 0 {
			t.Errorf("the index has %+v, and %v are filled", samara, Filling(b))
		}
	})
	must(t, db.Close())
}

func TestTrimEmptiesLaterMembersAtAnyDepth(t *testing.T) {
	type region struct {
		Cities  []laterCity `cbor:"1,keyasint"`
		Capital *laterCity  `cbor:"2,keyasint"`
		Motto   string      `cbor:"3,keyasint,omitempty" since:"3"`
	}
	whole := func() region {
		return region{Cities: []laterCity{{Name: "a", Mayor: "m"}}, Capital: &laterCity{Name: "b", Mayor: "n"}, Motto: "on"}
	}
	for version, want := range map[uint32]region{
		1: {Cities: []laterCity{{Name: "a"}}, Capital: &laterCity{Name: "b"}},
		2: {Cities: whole().Cities, Capital: whole().Capital},
		3: whole(),
	} {
		original := whole()
		got := original
		Trim(&got, version)
		if diff := cmp.Diff([]region{want, whole()}, []region{got, original}); diff != "" || max(VersionNeeded(&got), 1) != version {
			t.Errorf("at version %d it needs %d:\n%s", version, VersionNeeded(&got), diff)
		}
	}
}

func TestALaterMemberMustBeAbleToLeaveNoBytes(t *testing.T) {
	for says, declared := range map[string]reflect.Type{
		"needs omitempty": reflect.TypeFor[struct {
			A int64 `cbor:"1,keyasint" since:"2"`
		}](),
		"can be empty": reflect.TypeFor[struct {
			A [4]byte `cbor:"1,keyasint,omitempty" since:"2"`
		}](),
		"no later version": reflect.TypeFor[struct {
			A int64 `cbor:"1,keyasint,omitempty" since:"two"`
		}](),
	} {
		if got := panicOf(func() { NewestMember(declared) }); !strings.Contains(got, says) {
			t.Errorf("%s: %s", declared, got)
		}
	}
}

func TestARowMayHave255Members(t *testing.T) {
	var members []reflect.StructField
	for key := 1; key <= 255; key++ {
		members = append(members, reflect.StructField{
			Name: fmt.Sprint("M", key), Type: reflect.TypeFor[int64](), Tag: reflect.StructTag(fmt.Sprintf(`cbor:"%d,keyasint,omitempty"`, key)),
		})
	}
	wide := reflect.StructOf(members)
	for _, span := range [][2]int{{0, 0}, {0, 23}, {0, 24}, {22, 25}, {100, 123}, {100, 124}, {0, 255}} {
		row := reflect.New(wide)
		for i := span[0]; i < span[1]; i++ {
			row.Elem().Field(i).SetInt(int64(i + 1))
		}
		sameAsLibrary(t, fmt.Sprint("members ", span), row.Interface())
		back := reflect.New(wide)
		rest, ok := planOf(row.Type()).read(Encode(row.Interface()), back.UnsafePointer(), 0, false)
		if !ok || len(rest) > 0 || !bytes.Equal(Encode(back.Interface()), Encode(row.Interface())) {
			t.Errorf("members %v are not read without the library", span)
		}
	}
	if err := Decode(binary.BigEndian.AppendUint16([]byte{0xa1, 0x19}, 256), reflect.New(wide).Interface()); err == nil {
		t.Error("a member that no row can have is read")
	}
}
