package events

import (
	"strconv"

	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/history"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
	"coffer/ledgerchain"
)

// Data is the JSON object of what an event says: status, amount and currency where it has
// them, and the facts of its kind.
type Data = api.JSON

// DataOf shows an event to anybody who may hear of it. It names no actor.
func DataOf(e *history.Event) Data {
	data := []byte{'{'}
	name := func(member string) []byte {
		if len(data) > 1 {
			data = append(data, ',')
		}
		return append(ledgerchain.AppendString(data, member), ':')
	}
	text := func(member, value string) {
		if value != "" {
			data = ledgerchain.AppendString(name(member), value)
		}
	}
	text("status", e.Status)
	if e.Amount != 0 {
		text("amount", wire.Format(ledger.Amount(e.Amount), e.Currency))
	}
	text("currency", e.Currency)
	for _, f := range e.Facts {
		switch {
		case f.IsText:
			text(f.Name, f.Text)
		case e.Currency != "":
			text(f.Name, wire.Format(ledger.Amount(f.Number), e.Currency))
		default:
			data = strconv.AppendInt(name(f.Name), f.Number, 10)
		}
	}
	return append(data, '}')
}
