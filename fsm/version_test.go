package fsm_test

import (
	"errors"
	"fmt"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/store"
)

// The shop exists as two releases have it. The later one adds a command, a member each to an
// input, a result and a row, a table, and an index over the old table.
type (
	item struct {
		Name  string `cbor:"1,keyasint"`
		Price uint64 `cbor:"2,keyasint"`
	}
	laterItem struct {
		Name   string     `cbor:"1,keyasint"`
		Price  uint64     `cbor:"2,keyasint"`
		Label  string     `cbor:"3,keyasint,omitempty" since:"2"`
		Listed store.Time `cbor:"24,keyasint,omitempty" since:"2"`
	}
	errand struct {
		Command string `cbor:"1,keyasint"`
		Payload []byte `cbor:"2,keyasint"`
	}
)

func (e errand) Carried() (string, []byte) { return e.Command, e.Payload }

var (
	items      = store.NewTable("shop.items", func(i *item) store.ID { return store.ID(i.Name) })
	laterItems = store.NewTable("shop.items", func(i *laterItem) store.ID { return store.ID(i.Name) })
	byPrice    = store.AddIndex(laterItems, "price", func(i *laterItem) (store.Uint64, bool) { return store.Uint64(i.Price), true }).Since(2)
	prices     = store.NewJournal[item]("shop.prices").Since(2)

	list      = fsm.Command[item, item]{Name: "shop.list/1"}
	laterList = fsm.Command[laterItem, laterItem]{Name: "shop.list/1"}
	unlist    = fsm.Command[item, fsm.Nothing]{Name: "shop.unlist/1", Since: 2}
	send      = fsm.Command[errand, fsm.Nothing]{Name: "shop.send/1", Performs: true}
)

func oldShop(t *testing.T) *probe {
	return newProbe(t, fsmtest.Options{Version: 1, Modules: []fsm.Module{{
		Name: "shop", Tables: fsm.Tables{Unbound: []store.Shape{items}},
		Commands: []fsm.Handler{fsm.Handle(list, func(ctx *fsm.Context, c item) (item, error) {
			items.Put(ctx, c)
			return c, nil
		})},
	}}})
}

// laterShop has handlers that never ask which version is in force.
func laterShop(t *testing.T, version uint32) *probe {
	return newProbe(t, fsmtest.Options{Version: version, Modules: []fsm.Module{{
		Name: "shop", Tables: fsm.Tables{Unbound: []store.Shape{laterItems, prices}},
		Commands: []fsm.Handler{
			fsm.Handle(laterList, func(ctx *fsm.Context, c laterItem) (laterItem, error) {
				c.Listed = ctx.Now
				laterItems.Put(ctx, c)
				prices.Add(ctx, item{c.Name, c.Price})
				return c, nil
			}),
			fsm.Handle(unlist, func(ctx *fsm.Context, c item) (fsm.Nothing, error) {
				laterItems.Delete(ctx, store.ID(c.Name))
				return fsm.Nothing{}, nil
			}),
			fsm.Handle(send, func(ctx *fsm.Context, c errand) (fsm.Nothing, error) {
				_, err := ctx.Perform(ctx.Actor, c.Command, c.Payload)
				return fsm.Nothing{}, err
			}),
		},
	}}})
}

func (p *probe) finalizing() fsm.Request {
	r := fsmtest.Request(p.Machine, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	r.Actor = fsm.Actor{Kind: fsm.Operator, ID: "operator"}
	return r
}

func TestReplicasOfTwoReleasesAgreeUntilTheUpgradeIsFinalized(t *testing.T) {
	old, later := oldShop(t), laterShop(t, 1)
	for _, p := range []*probe{old, later} {
		for price := range uint64(3) {
			p.Equal(fsmtest.Must(p.Machine, list, item{"tea", price}), item{"tea", price})
		}
	}
	later.Equal(later.Digest(), old.Digest())
	later.Equal(later.Dump(), old.Dump())
}

func TestWhatAVersionAddsIsNotLoggedBeforeIt(t *testing.T) {
	p := laterShop(t, 1)
	machine := p.Machine.Machine()
	labelled := laterItem{Name: "tea", Label: "green"}
	added := map[string]fsm.Request{
		"a command":         fsmtest.Request(p.Machine, unlist, item{Name: "tea"}),
		"a member":          fsmtest.Request(p.Machine, laterList, labelled),
		"a carried command": fsmtest.Request(p.Machine, send, errand{unlist.Name, store.Encode(&item{})}),
		"a carried member":  fsmtest.Request(p.Machine, send, errand{laterList.Name, store.Encode(&labelled)}),
	}
	vet := func(r fsm.Request) error {
		_, err := machine.Vet(store.Encode(&r), "node-2", func() bool { return true })
		return err
	}
	p.Equal(vet(fsmtest.Request(p.Machine, laterList, laterItem{Name: "tea"})), nil)
	for name, r := range added {
		tried, err := p.Proposer().Try(t.Context(), r)
		if !errors.Is(vet(r), fsm.ErrNotFinalized) || err != nil || code(tried) != fsm.ErrNotFinalized.Code {
			t.Errorf("%s: the leader says %v, a dry run %v %v", name, vet(r), tried.Rejection, err)
		}
		// Should it reach the log all the same, it changes nothing.
		p.Equal(p.Apply(r)[0].Rejection, fsm.ErrNotFinalized.With(fsm.Number("version", 2)))
	}
	p.Equal(code(p.Apply(p.finalizing())[0]), "")
	for name, r := range added {
		if err, got := vet(r), p.Apply(r)[0]; err != nil || got.Rejection != nil {
			t.Errorf("%s after finalizing: %v, %v", name, err, got.Rejection)
		}
	}
}

func TestAVersionCountsFromTheNextRequestOfTheSameEntry(t *testing.T) {
	p := laterShop(t, 1)
	revision := p.Machine.Machine().Revision()
	got := p.Apply(fsmtest.Request(p.Machine, list, item{"before", 1}), p.finalizing(), fsmtest.Request(p.Machine, list, item{"after", 2}))
	p.Equal([]bool{result[laterItem](p, got[0]).Listed != 0, result[laterItem](p, got[2]).Listed != 0}, []bool{false, true})
	for _, flush := range []bool{false, true} {
		p.Read(func(v *store.View) {
			before, _ := laterItems.Get(v, "before")
			after, _ := laterItems.Get(v, "after")
			p.Equal([]any{before.Listed != 0, after.Listed != 0, prices.Length(v), store.VersionOf(v), fsm.BeganAt(v)},
				[]any{false, true, uint64(1), uint32(2), uint32(1)})
		})
		if !flush && p.Machine.Machine().Revision() == revision {
			t.Error("copies of settings do not learn of the version")
		}
		p.Reopen(flush)
	}
}

func TestADryRunFinalizesNothing(t *testing.T) {
	p := laterShop(t, 1)
	tried, err := p.Proposer().Try(t.Context(), p.finalizing())
	p.Equal([]any{code(tried), err}, []any{"", nil})
	p.Equal(code(p.Apply(fsmtest.Request(p.Machine, unlist, item{}))[0]), fsm.ErrNotFinalized.Code)
}

func TestAnIndexIsFilledInStepsBetweenOtherCommands(t *testing.T) {
	p := laterShop(t, 1)
	const rows = 600
	var requests []fsm.Request
	for i := range uint64(rows) {
		requests = append(requests, fsmtest.Request(p.Machine, list, item{fmt.Sprintf("item-%03d", i), rows - i}))
	}
	p.Apply(requests...)
	p.Apply(p.finalizing())
	for step := range 3 {
		p.Read(func(v *store.View) { p.Equal(store.Filling(v), []string{"shop.items/price"}) })
		p.AsNode(func() { fsmtest.Must(p.Machine, fsm.FillIndexes, fsm.Nothing{}) })
		fsmtest.Must(p.Machine, unlist, item{Name: fmt.Sprintf("item-%03d", step)})
		fsmtest.Must(p.Machine, laterList, laterItem{Name: "item-599", Price: 5000})
		p.Reopen(step == 1)
	}
	p.Read(func(v *store.View) {
		var names []store.ID
		for _, name := range byPrice.Keys(v, store.All{}, nil) {
			names = append(names, name)
		}
		p.Equal([]any{len(names), names[0], names[len(names)-1]}, []any{rows - 3, store.ID("item-598"), store.ID("item-599")})
	})
}

func TestANewLedgerBeginsAtTheNewestVersion(t *testing.T) {
	p := laterShop(t, 1)
	machine := p.Machine.Machine()
	p.As(fsm.Actor{Kind: fsm.Node, ID: "node-1"})
	begin := fsmtest.Request(p.Machine, fsm.BeginLedger, fsm.Beginning{Version: fsm.NewestVersion})
	if refusal := machine.Premature(&begin, 1); refusal != nil {
		t.Fatal(refusal)
	}
	p.Equal(code(p.Apply(begin)[0]), "")
	p.Read(func(v *store.View) {
		p.Equal([]any{machine.Version(), fsm.BeganAt(v), byPrice.Ready(v)}, []any{uint32(fsm.NewestVersion), uint32(fsm.NewestVersion), true})
	})

	upgraded := fsmtest.New(t, fsmtest.Options{Version: 1, Modules: []fsm.Module{chainModule()}})
	if refusal := upgraded.Machine().Premature(&begin, 1); !errors.Is(refusal, fsm.ErrNotFinalized) {
		t.Errorf("a founded ledger, which may have older replicas, takes it: %v", refusal)
	}
}
