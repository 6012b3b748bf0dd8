package monitor

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/store"
)

// maxWeight bounds the windows that a Judge keeps to about 32 MiB. See window.weight.
const maxWeight = 256 << 10

// window is a customer's latest entries, oldest first.
type window struct {
	accounts []store.ID // of the customer when it was read
	entries  []payment
}

// weight counts about 128 bytes as one.
func (w *window) weight() int {
	bytes := 256 + 48*len(w.accounts) + 80*cap(w.entries)
	for i := range w.entries {
		bytes += 48 * len(w.entries[i].others)
	}
	return bytes/128 + 1
}

// windows saves reading the same history again. What it forgets is read from the chain, so it changes no alert.
type windows struct {
	hours  int64 // the longest of all rules
	most   int   // weight
	kept   map[key]window
	weight int
}

// follow adds a payment to its customer's window and returns that. It reads a window that it does not keep only if
// that is needed. It must hear of every entry on a customer's accounts, in order.
func (ws *windows) follow(r *reader, f *ledger.Fact, c *customer, p *payment, needed bool) []payment {
	w, isKept := ws.take(c)
	if !isKept && !needed {
		return nil
	}
	since := p.at.Add(-ws.hours * store.Hour)
	var missed []payment
	if isKept {
		missed = slices.Collect(r.history(c, r.links(f, c), w.entries[len(w.entries)-1].height, since))
	} else {
		missed = slices.Collect(r.history(c, r.allLinks(f, c), 0, since))
	}
	slices.Reverse(missed)
	w.entries = append(append(w.entries, missed...), *p)
	tooOld := slices.IndexFunc(w.entries, func(e payment) bool { return e.at > since })
	w.entries = slices.Delete(w.entries, 0, max(tooOld, len(w.entries)-MaxPayments-1))
	w.accounts = c.accounts
	ws.keep(c, w)
	return w.entries
}

// take removes a customer's window, and returns it unless the customer has other accounts now.
func (ws *windows) take(c *customer) (window, bool) {
	w, isKept := ws.kept[c.key()]
	if !isKept {
		return window{}, false
	}
	ws.forget(c.key(), &w)
	if !slices.Equal(w.accounts, c.accounts) {
		return window{}, false
	}
	return w, true
}

// keep makes room by forgetting any others.
func (ws *windows) keep(c *customer, w window) {
	ws.weight += w.weight()
	if ws.weight > ws.most {
		for k, other := range ws.kept {
			ws.forget(k, &other)
			if ws.weight <= ws.most {
				break
			}
		}
	}
	ws.kept[c.key()] = w
}

func (ws *windows) forget(k key, w *window) {
	ws.weight -= w.weight()
	delete(ws.kept, k)
}
