// Package serial numbers things, for surfaces whose ids are integers and whose lists
// have pages and a total.
package serial

import (
	"coffer/fsm"
	"coffer/store"
)

type counter struct {
	Name  store.Text `cbor:"1,keyasint"`
	Count uint64     `cbor:"2,keyasint"`
	First uint64     `cbor:"3,keyasint,omitempty"` // place at which a list begins
}

var counters = store.NewTable("serial.counters", func(c *counter) store.Text { return c.Name })

func count(ctx *fsm.Context, name store.Text) uint64 {
	c, _ := counters.Get(ctx, name)
	counters.Put(ctx, counter{name, c.Count + 1, c.First})
	return c.Count + 1
}

// Kind is one series of numbers from 1, over all tenants. Its name is permanent.
type Kind string

// Next takes the next number. A row that is made for it keeps it under a Key.
func (k Kind) Next(ctx *fsm.Context) uint64 { return count(ctx, store.Text(k)) }

// Key finds a numbered row through its tenant, so that others never read it.
type Key = store.Pair[store.Text, store.Uint64]

// KeyOf makes a Key.
func KeyOf(tenant string, number uint64) Key {
	return store.PairOf(store.Text(tenant), store.Uint64(number))
}

// alias is the number of something that has an id already.
type alias struct {
	ID     store.ID `cbor:"1,keyasint"`
	Kind   Kind     `cbor:"2,keyasint"`
	Tenant string   `cbor:"3,keyasint"`
	Number uint64   `cbor:"4,keyasint"`
}

var (
	aliases  = store.NewTable("serial.aliases", func(a *alias) store.ID { return a.ID })
	byNumber = store.AddUnique(aliases, "number", func(a *alias) (store.Pair[store.Text, Key], bool) {
		return store.PairOf(store.Text(a.Kind), KeyOf(a.Tenant, a.Number)), true
	})
)

// Assign gives the next number to something of a tenant that has an id.
func (k Kind) Assign(ctx *fsm.Context, tenant string, id store.ID) uint64 {
	a := alias{id, k, tenant, k.Next(ctx)}
	aliases.Put(ctx, a)
	return a.Number
}

// Find returns the id behind an assigned number, to its own tenant only.
func (k Kind) Find(r store.Reader, tenant string, number uint64) (store.ID, bool) {
	a, ok := byNumber.Get(r, store.PairOf(store.Text(k), KeyOf(tenant, number)))
	return a.ID, ok
}

// Of returns the number that was assigned to an id, or 0.
func Of(r store.Reader, id store.ID) uint64 {
	a, _ := aliases.Get(r, id)
	return a.Number
}

// List is numbers in the order in which they were added. Any page of it costs the same.
type List string

// In is the list of this kind that a tenant, a user or anything else with an id has.
func (k Kind) In(holder string) List { return List(string(k) + "/" + holder) }

type place struct {
	List   List   `cbor:"1,keyasint"`
	At     uint64 `cbor:"2,keyasint"`
	Number uint64 `cbor:"3,keyasint"`
}

var places = store.NewTable("serial.places", func(p *place) Key { return KeyOf(string(p.List), p.At) })

// Add appends a number.
func (l List) Add(ctx *fsm.Context, number uint64) {
	places.Put(ctx, place{l, count(ctx, store.Text(l)) - 1, number})
}

// Shift removes the oldest number of a list that is not empty.
func (l List) Shift(ctx *fsm.Context) {
	c, _ := counters.Get(ctx, store.Text(l))
	places.Delete(ctx, KeyOf(string(l), c.First))
	c.First++
	counters.Put(ctx, c)
}

// Len is how many numbers the list has.
func (l List) Len(r store.Reader) int {
	c, _ := counters.Get(r, store.Text(l))
	return int(c.Count - c.First)
}

// At returns the number at a place from 0 to Len - 1, the oldest first.
func (l List) At(r store.Reader, i int) uint64 {
	c, _ := counters.Get(r, store.Text(l))
	p, _ := places.Get(r, KeyOf(string(l), c.First+uint64(i)))
	return p.Number
}
