package veilnetx

import (
	"encoding/json/jsontext"
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/http/api"
	"coffer/ledgerchain"
	"coffer/store"
)

type entryView struct {
	ID             string         `json:"id"`
	SequenceNumber uint64         `json:"sequenceNumber"`
	Height         uint64         `json:"height"`
	Module         string         `json:"module"`
	Kind           string         `json:"kind"`
	BlindedFrom    string         `json:"blindedFrom"`
	BlindedTo      string         `json:"blindedTo"`
	AmountCents    int64          `json:"amountCents"`
	Currency       string         `json:"currency"`
	Meta           jsontext.Value `json:"meta,omitzero" validate:"object"`
	PrevHash       string         `json:"prevHash"`
	EntryHash      string         `json:"entryHash"`
	CreatedAt      api.Time       `json:"createdAt"`
}

// isPublic tells the modules of this surface. The chain is that of all surfaces, and
// of the others it shows only what links need: kind, time and hashes.
func isPublic(module string) bool { return slices.Contains(modules, module) }

// viewOf shows an entry without saying whose it is.
func (a *Area) viewOf(f *ledger.Fact) entryView {
	view := entryView{
		ID: f.ID, SequenceNumber: f.Entry.Index + 1, Height: f.Entry.Index + 1, Module: f.Module, Kind: f.Kind,
		AmountCents: f.Amount, Currency: f.Currency, Meta: jsontext.Value(f.Meta),
		PrevHash: f.Entry.Prev.String(), EntryHash: f.Entry.Chain.String(), CreatedAt: api.Time(f.Entry.Time),
	}
	if !f.Erased && !isPublic(f.Module) && f.Kind != ledgerchain.KindEpoch { // a restore is everybody's concern
		view.Module, view.AmountCents, view.Currency, view.Meta = "private", 0, "", jsontext.Value("{}")
		return view
	}
	var more []ledger.Member
	if transaction := f.Transaction(); transaction != "" && !f.Legacy { // whose meta has it
		more = append(more, ledger.Text("transactionId", transaction))
	}
	from, to := f.Sides()
	actor := f.Actor()
	if f.Legacy { // its hashes are blinded once more, or they would link the entries of a person
		from, to = f.BlindedSides()
		actor = store.ID(f.PublicText("actor"))
	}
	a.blind(&view, f.Entry.SaltID, from, to, actor, more...)
	return view
}

func (a *Area) viewsOf(facts []ledger.Fact) []entryView {
	views := make([]entryView, len(facts))
	for i := range facts {
		views[i] = a.viewOf(&facts[i])
	}
	return views
}

// blind adds whom an entry concerns, hidden so that nobody can link two entries,
// and more members of meta.
func (a *Area) blind(view *entryView, id ledgerchain.SaltID, from, to string, actor store.ID, more ...ledger.Member) {
	if salt, known := a.ChainKeys.Salt(id); known {
		index := view.Height - 1
		view.BlindedFrom, view.BlindedTo = salt.Blind(index, identifierOf(from)), salt.Blind(index, identifierOf(to))
		if actor != "" {
			more = append(more, ledger.Text("actor", salt.Blind(index, "user:"+string(actor))))
		}
	}
	if view.Meta != nil {
		view.Meta = ledger.WithMembers(view.Meta, more...)
	}
}

const walletPrefix = "qpaynet-wallet:"

// identifierOf names a side of an entry: a wallet, a mask, an account of the operator, or
// what a client made up.
func identifierOf(side string) string {
	switch code, _, system := strings.Cut(side, ":"); code {
	case "user":
		return side
	case ledger.Treasury:
		return "qgood:" + ledger.RailOf(store.ID(side))
	case ledger.Matching:
		return "qgood-pool:" + ledger.RailOf(store.ID(side))
	case ledger.Leaving:
		return "external:" + ledger.Payout
	default:
		if system {
			return "external:" + code
		}
	}
	if strings.HasPrefix(side, "wal_") {
		return walletPrefix + side
	}
	if strings.HasPrefix(side, "prop_") {
		return "qchaingov:" + side
	}
	if strings.HasPrefix(side, "msk_") {
		return "qmaskcard:" + side
	}
	return side
}
