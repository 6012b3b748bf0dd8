package veilnetx

import (
	"iter"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/service/chainlog"
	"coffer/ledgerchain"
	"coffer/store"
)

type entriesRequest struct {
	wire.Page
	Offset         int       `query:"offset" validate:"min=0" doc:"Matches to skip, from the newest; a cursor is behind them"`
	Kind           string    `query:"kind"`
	Module         string    `query:"module"`
	ActorUserID    store.ID  `query:"actorUserId" validate:"max=200" doc:"Only what this user caused: the caller, unless an administrator asks"`
	FromIdentifier string    `query:"fromIdentifier" validate:"max=500" doc:"Only what this wallet paid, or what the caller wrote under this name"`
	Since          api.Bound `query:"since" doc:"Or a date (UTC)"`
	Until          api.Bound `query:"until" doc:"Or a date (UTC); inclusive"`
}

type entriesResponse struct {
	Entries []entryView `json:"entries"`
	Total   uint64      `json:"total"`
	Next    api.Cursor  `json:"nextCursor,omitzero"`
}

// Check wants words that entries have.
func (r *entriesRequest) Check() *api.Violation {
	kinds := append(slices.Clone(externalKinds), platformKinds...)
	switch {
	case r.Kind != "" && !slices.Contains(kinds, r.Kind):
		return binding.NotOneOf("kind", kinds)
	case r.Module != "" && !slices.Contains(modules, r.Module):
		return binding.NotOneOf("module", modules)
	}
	return nil
}

// filter is what a list of entries looks for.
type filter struct {
	kind, module string
	actor        store.ID
	from         string // account, or hidden name
	since, until store.Time

	// For legacy entries: from as the caller has named it, and the salts that hide names.
	identifier string
	salts      *ledgerchain.KeyRing
}

// platformKinds are the kinds that only the platform writes.
var platformKinds = []string{"mask-charge", "governance-decision", "match", "seal", "salt-rotate", "epoch", "period-close", "calendar", "erasure"}

// count tells how many entries match, if that is known without looking at them.
func (f *filter) count(v *store.View) (all uint64, known bool) {
	if *f != (filter{kind: f.kind, module: f.module, salts: f.salts}) {
		return 0, false
	}
	for _, sum := range ledger.KindSums(v) {
		if (f.kind == "" || sum.Kind == f.kind) && (f.module == "" || sum.Module == f.module) {
			all += uint64(sum.Entries)
		}
	}
	return all, true
}

// glance is what an entry itself says, without its payload.
func (f *filter) glance(e *ledgerchain.Entry) bool {
	return (f.kind == "" || e.Kind == f.kind) && (f.until == 0 || store.Time(e.Time) <= f.until)
}

func (f *filter) matches(e *ledger.Fact) bool {
	if !f.glance(&e.Entry) || f.module != "" && e.Module != f.module {
		return false
	}
	from, _ := e.Sides()
	paid := from == f.from || len(e.Legs) > 0 && string(e.Legs[0].Account) == f.from // donors and masks are named beside the wallet
	return (f.from == "" || paid || legacyFrom(f.salts, e, f.identifier)) && (f.actor == "" || causedBy(f.salts, e, f.actor))
}

// entriesOf visits entries below a height, newest first.
type entriesOf func(below uint64) iter.Seq[*ledger.Fact]

// source is where to look for entries. Whose they are is only for the person
// and for administrators, who find them through the links of the ledger.
func (a *Area) source(v *store.View, who fsm.Actor, in *entriesRequest, f *filter) (entriesOf, error) {
	all := func(below uint64) iter.Seq[*ledger.Fact] { return ledger.Entries(v, below, f.glance) }
	if in.ActorUserID == "" && in.FromIdentifier == "" {
		return all, nil
	}
	if who.Kind != fsm.User {
		return nil, identity.ErrAuthRequired
	}
	admin := identity.Holds(v, who, identity.MoneyAdmin, identity.Auditor)
	if in.ActorUserID != "" && string(in.ActorUserID) != who.ID && !admin {
		return nil, identity.ErrForbidden
	}
	if _, known := identity.Get(v, who.Tenant, in.ActorUserID); in.ActorUserID != "" && !known {
		return nowhere, nil
	}
	if id, isWallet := strings.CutPrefix(strings.TrimSpace(in.FromIdentifier), walletPrefix); isWallet {
		if _, own := wallet.Owned(v, store.ID(who.ID), store.ID(id)); !own && !admin {
			return nil, identity.ErrForbidden
		}
		f.from = id
		if _, known := wallet.Get(v, who.Tenant, store.ID(id)); !known {
			return nowhere, nil
		}
		return ledger.HistoryOf(v, store.ID(id)).Entries, nil
	}
	if in.FromIdentifier != "" {
		f.from = a.name(in.FromIdentifier)
	}
	switch {
	case f.actor != "":
	case admin:
		return all, nil
	default:
		f.actor = store.ID(who.ID)
	}
	return ofActor(v, f), nil
}

// nowhere is where to look for what belongs to another tenant, or to nobody.
func nowhere(uint64) iter.Seq[*ledger.Fact] { return func(func(*ledger.Fact) bool) {} }

// name hides an identifier that a client made up; white space around it and
// letter case do not count.
func (a *Area) name(identifier string) string {
	return a.Name(strings.ToLower(strings.TrimSpace(identifier)))
}

func (a *Area) entries(c *api.Call, in entriesRequest) (out entriesResponse, err error) {
	wanted := filter{kind: in.Kind, module: in.Module, since: in.Since.First(api.UTC), until: in.Until.Last(api.UTC), actor: in.ActorUserID}
	wanted.identifier, wanted.salts = in.FromIdentifier, a.ChainKeys
	err = c.Read(func(v *store.View) error {
		owned := in.ActorUserID != "" || in.FromIdentifier != ""                  // source keeps such a list to its owner
		announced := chainlog.IsAnnouncement(in.Kind) && chainlog.SeesChain(c, v) // a cursor tells the length of the chain
		if !owned && !announced && !wire.SeesPayments(c, v) {
			return wire.ErrPrivate
		}
		source, err := a.source(v, c.Actor(), &in, &wanted)
		if err != nil {
			return err
		}
		w, err := newWalk(v, in.After())
		if err != nil {
			return err
		}
		w.source, w.skip, w.since = source, uint64(in.Offset), wanted.since
		w.all, w.known = wanted.count(v)
		if wanted.until != 0 {
			w.at.height = min(w.at.height, ledger.HeightAfter(v, wanted.until))
		}
		out.Entries = a.viewsOf(w.page(in.Limit, wanted.matches))
		c.Examined(w.examined)
		out.Total, out.Next = w.total(), w.next()
		return nil
	})
	return out, err
}
