package wallet

import (
	"cmp"

	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// Screened reports whether sanctions screening stops the money in a wallet. Unlike a suspension, such a stop also applies
// to movements that staff order. Only a side that is marked as Unstoppable may still pay.
func Screened(r store.Reader, id store.ID) bool {
	if !screening.On(r) {
		return false
	}
	a, _ := ledger.Get(r, id)
	return screening.StopsCustomer(r, a.Tenant, a.OwedTo())
}

// screen refuses a movement whose payer is stopped by screening, unless the paying side is Unstoppable. It returns the same
// error as the operation returns for a frozen wallet. System accounts are exempt, except for a partner's settlement
// account, which holds the partner's own money and is therefore stopped when the partner is.
func (m *mover) screen() error {
	payer := &m.op.Payer
	isOurs := payer.System != "" && payer.System != ledger.Settlement
	if isOurs || !screening.StopsCustomer(m.ctx, m.from.Tenant, m.from.Owner) {
		return nil
	}
	m.passedStop = payer.Unstoppable
	if payer.Unstoppable {
		return nil
	}
	return cmp.Or(payer.Inactive, ErrInactive)
}

// noteStop adds the chain entry at height to the payer's screening case if the movement was booked in spite of a stop.
func (m *mover) noteStop(height uint64) {
	if m.passedStop {
		screening.Note(m.ctx, m.from.Tenant, m.from.Owner, height)
	}
}
