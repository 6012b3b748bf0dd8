package exchange

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/settings"
	"coffer/store"
)

// position is what the users of a tenant have bet on the rate of one day.
type position struct {
	Tenant string `cbor:"1,keyasint"`
	Day    Day    `cbor:"2,keyasint"`
	Net    int64  `cbor:"3,keyasint"` // millionths of a dollar sold for pesos, less those bought
}

// positionDecimals are those of the finest dollar.
const positionDecimals = 6

var positions = store.NewTable("exchange.positions", func(p *position) store.Text { return store.Text(p.Tenant) })

// ErrLimit answers a trade that takes its tenant beyond the limit of the day.
var ErrLimit = fsm.Reject(fsm.Limited, "position_limit_reached")

// take adds a quote to the position of the acting tenant. The way back is open even
// beyond a limit that was lowered, and dollars for dollars bet on nothing.
func take(ctx *fsm.Context, q *Quote) error {
	if q.From != peso && q.To != peso {
		return nil
	}
	dollars, currency := int64(q.Sold), q.From
	if q.From == peso {
		dollars, currency = -int64(q.Bought), q.To
	}
	scale := ten(positionDecimals - money.Decimals(currency)).Int64()
	p, _ := positions.Get(ctx, store.Text(ctx.Actor.Tenant))
	if today := DayOf(ctx.Now); p.Day != today {
		p = position{Tenant: ctx.Actor.Tenant, Day: today}
	}
	limit := settings.QashPosition.Of(ctx) * ledger.Million
	if dollars > 0 && dollars > (limit-p.Net)/scale || dollars < 0 && -dollars > (limit+p.Net)/scale {
		return ErrLimit
	}
	p.Net += dollars * scale
	positions.Put(ctx, p)
	return nil
}
