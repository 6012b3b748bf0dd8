package custody

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/settings"
	"coffer/store"
)

// Parties are what is known for the Travel Rule, each encrypted under the appliance's key.
// They are kept only where it applies.
type Parties struct {
	Originator  string `cbor:"1,keyasint,omitempty"`
	Beneficiary string `cbor:"2,keyasint,omitempty"`
	VASP        string `cbor:"3,keyasint,omitempty"`
	TxID        string `cbor:"4,keyasint,omitempty"`
}

// Movement is a withdrawal or a deposit to which the Travel Rule applies.
type Movement struct {
	Transfer       store.ID // the id of its record
	Withdrawal     store.ID // none for a deposit
	Asset, Network string
	Amount         ledger.Amount
	Parties        Parties
}

// Travelling asks for the record of a movement.
var Travelling = fsm.NewHook[Movement]("custody.travelling")

// travel returns the record of a movement; none below the threshold.
func travel(ctx *fsm.Context, m Movement) (store.ID, error) {
	const dollar = 100
	if asset.USD(ctx, m.Amount, m.Asset) < ledger.Amount(settings.TravelRuleUSD.Of(ctx)*dollar) {
		return "", nil
	}
	m.Transfer = ctx.NewID("trv")
	return m.Transfer, Travelling.Fire(ctx, m)
}

// Left tells that the money has left, or may at any moment.
func (w *Withdrawal) Left() bool {
	return w.Status.State().InFlight() || w.Status == Confirmed || w.Claim != ""
}

// Clear lets people sign while the transfer is accepted.
func (w *Withdrawal) Clear(ctx *fsm.Context, accepted bool) {
	w.screenAgain(ctx)
	if w.TravelOpen = !accepted; accepted && w.Status == AwaitingTravelRule {
		w.awaitSignatures(ctx)
	} else {
		withdrawals.Put(ctx, *w)
	}
}

// Decline rolls back an unsigned withdrawal whose transfer is rejected. Its owner does not learn why.
func (w *Withdrawal) Decline(ctx *fsm.Context) error {
	if w.held(ctx) && !legacySkipsTravelRuleScreening(ctx) { // It must not become signable when screening lets it go.
		w.Clear(ctx, false)
	}
	if w.Status.State() != Requested || w.held(ctx) {
		return nil
	}
	w.Cause = "declined"
	return w.abandon(ctx, firstEpoch)
}
