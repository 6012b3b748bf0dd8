// Package platform holds what operators of VirtuOZ change while it runs: translated texts,
// the policy of readiness, and the epoch of roles.
package platform

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:   "platform",
		Tables: fsm.Tables{Unbound: []store.Shape{states, texts, nonces}},
		Commands: []fsm.Handler{
			fsm.Handle(ReloadTexts, reloadTexts), fsm.Handle(ReloadPolicy, reloadPolicy), fsm.Handle(RaiseEpoch, raiseEpoch),
		},
	}
}

// State is what is in force. All versions begin at 0.
type State struct {
	Bundle    int64      `cbor:"1,keyasint,omitempty"` // version of the texts
	Locales   []string   `cbor:"2,keyasint"`           // that have texts, and English; sorted
	Policy    int64      `cbor:"3,keyasint,omitempty"` // version of Required
	Required  []string   `cbor:"4,keyasint,omitempty"` // checks without which no node is ready
	Epoch     int64      `cbor:"5,keyasint,omitempty"` // of roles
	UpdatedAt store.Time `cbor:"6,keyasint,omitempty"`
}

const object store.ID = "platform"

var states = store.NewTable("platform.state", func(*State) store.ID { return object })

// Current returns what is in force.
func Current(r store.Reader) State {
	if s, ok := states.Get(r, object); ok {
		return s
	}
	return State{Locales: []string{English}}
}

// save stores the state, and tells which of its versions has risen.
func (s State) save(ctx *fsm.Context, change string, facts ...fsm.Detail) State {
	s.UpdatedAt = ctx.Now
	states.Put(ctx, s)
	history.Record(ctx, history.Event{Kind: history.PlatformUpdated, Object: object, Facts: append(facts, fsm.Text("change", change))})
	return s
}

// Invalidation is the input of RaiseEpoch.
type Invalidation struct {
	Reason string `cbor:"1,keyasint,omitempty"` // encrypted
}

// RaiseEpoch records that an operator wants roles read anew. They always are.
var RaiseEpoch = fsm.Command[Invalidation, State]{
	Name: "platform.raise_epoch/1", Rejects: rbac.OperatePlatform.Rejections(),
	Words: fsm.Words{Act: "raise the epoch of roles", Group: "access"},
}

func raiseEpoch(ctx *fsm.Context, c Invalidation) (State, error) {
	if err := rbac.OperatePlatform.Require(ctx); err != nil {
		return State{}, err
	}
	const change = "rbac_cache.invalidate"
	identity.Audit(ctx, identity.AuthTrail, store.ID(ctx.Actor.ID), change, fsm.Text("reason", c.Reason))
	s := Current(ctx)
	s.Epoch++
	return s.save(ctx, change, fsm.Number("rbac_epoch", s.Epoch)), nil
}
