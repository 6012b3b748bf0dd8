package events

import (
	"errors"
	"fmt"
	"strconv"

	"coffer/fsm"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// Bounds, in events of all users.
const (
	kept        = 1 << 20 // how far back a client may go on
	readAtOnce  = 1024
	readAtEnd   = 16 * readAtOnce
	quietAtMost = kept / 16 // then a client that hears nothing gets a new id
)

// idsPerEpoch keeps ids from before a restored backup apart: they counted other events.
const idsPerEpoch = 1e12

var errRestored = errors.New("the state was restored from a backup")

// feed turns the journal into the stream of one session. An id counts the events
// before it, so it means the same on every node.
type feed struct {
	who     fsm.Actor
	role    string
	base    uint64 // the id of no event in this epoch
	next    uint64 // number of the event to look at
	told    uint64 // next, as the client knows it
	missed  uint64 // events between the client's id and the opening
	opening []byte // not sent yet
}

func baseOf(v *store.View) uint64 { return uint64(v.Applied().Epoch) * idsPerEpoch }

func openFeed(v *store.View, who fsm.Actor, lastID string, now store.Time) *feed {
	f := &feed{who: who, base: baseOf(v), next: history.Length(v)}
	id, err := strconv.ParseUint(lastID, 10, 64)
	end := f.base + f.next
	known := err == nil && f.base <= id && id <= end && end-id <= kept
	if known {
		f.next, f.missed = id-f.base, end-id
	}
	f.opening = f.write(nil, "stream.ready", now, "null", Data("{}"))
	if lastID != "" && !known {
		f.opening = f.write(f.opening, "stream.reset", now, "null", Data("{}"))
	}
	return f
}

// news is the Next of api.Stream.
func (f *feed) news(v *store.View, dst []byte) (text []byte, more bool, err error) {
	if baseOf(v) != f.base {
		return dst, false, errRestored
	}
	dst, f.opening, f.role = append(dst, f.opening...), nil, rbac.Role(v, f.who)
	for until := min(history.Length(v), f.next+readAtOnce); f.next < until; {
		if e, heard := f.step(v); heard {
			dst = f.tell(dst, e)
		}
	}
	if f.next-f.told >= quietAtMost {
		dst, f.told = fmt.Appendf(dst, "id: %d\n\n", f.base+f.next), f.next
	}
	return dst, f.next < history.Length(v), nil
}

// last tells what has happened up to the command that ended the session, and nothing
// later. It is empty where no such command is found.
func (f *feed) last(v *store.View) (text []byte) {
	var endedAt store.Time
	for until := min(history.Length(v), f.next+readAtEnd); f.next < until; {
		e, heard := f.step(v)
		if !heard {
			continue
		}
		if endedAt != 0 && e.At != endedAt {
			break
		}
		if e.Kind == history.SessionRevoked && e.Fact("session_id").Text == f.who.Session {
			endedAt = e.At
		}
		text = f.tell(text, e)
	}
	if endedAt == 0 {
		return nil
	}
	return text
}

// step passes the next event. For customers most are not even decoded.
func (f *feed) step(r store.Reader) (e history.Event, heard bool) {
	number, user := f.next, store.ID(f.who.ID)
	f.next++
	if f.role == rbac.Customer && !history.Mentions(r, number, user) {
		return e, false
	}
	e = history.At(r, number)
	return e, e.HeardBy(user, f.role)
}

func (f *feed) tell(dst []byte, e history.Event) []byte {
	if e.Kind == history.WalletUpdated {
		e.Status = "" // that of the account, for exports
	}
	return f.write(dst, e.Kind, e.At, fmt.Sprintf(`{"type":%q,"id":%q}`, e.Kind.Aggregate(), e.Object), DataOf(&e))
}

func (f *feed) write(dst []byte, kind history.Kind, at store.Time, resource string, data Data) []byte {
	f.told = f.next
	dst = fmt.Appendf(dst, "id: %d\nevent: %s\n", f.base+f.next, kind)
	return fmt.Appendf(dst, `data: {"type":%q,"at":%q,"resource":%s,"data":%s}`+"\n\n", kind, at, resource, data)
}
