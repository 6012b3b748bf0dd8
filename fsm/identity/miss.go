package identity

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// dailyMisses bounds the wrong answers to the mailed codes of an account in any 24 hours.
// A code that was sent keeps all its tries: it is the next one that is held back.
const dailyMisses = 7 * maxMisses

// wrongCode is one wrong answer to a mailed code.
type wrongCode struct {
	At    store.Time `cbor:"1,keyasint"`           // by the leader's clock
	Known bool       `cbor:"2,keyasint,omitempty"` // as its challenge
}

type wrongCodes struct {
	User   store.ID    `cbor:"1,keyasint"`
	Latest []wrongCode `cbor:"2,keyasint"` // oldest first
}

var missed = store.NewTable("identity.wrong_codes", func(w *wrongCodes) store.ID { return w.User })

func mailed(kind string) bool { return kind == EmailCode || kind == PasswordCode }

// missedToday leaves out what is older than a day, or of a clock that was far ahead.
func missedToday(ctx *fsm.Context, user store.ID) []wrongCode {
	row, _ := missed.Get(ctx, user)
	return slices.DeleteFunc(slices.Clone(row.Latest), func(w wrongCode) bool {
		return w.At <= ctx.Clock.Add(-store.Day) || w.At > ctx.Clock.Add(store.Day)
	})
}

// miss counts a wrong answer.
func miss(ctx *fsm.Context, user store.ID, nonce int64) {
	row, _ := challenged.Get(ctx, user)
	i := slices.IndexFunc(row.Open, func(c Challenge) bool { return c.Nonce == nonce })
	if i < 0 {
		return
	}
	row.Open = slices.Clone(row.Open)
	row.Open[i].Misses++
	challenged.Put(ctx, row)
	if c := row.Open[i]; mailed(c.Kind) && c.Misses <= maxMisses {
		missed.Put(ctx, wrongCodes{user, append(missedToday(ctx, user), wrongCode{ctx.Clock, c.Known})})
	}
}

// codeWait is how long a new code is held back, in microseconds. Codes that known sources
// ask for have a count of their own, so that strangers cannot keep them from the owner.
func codeWait(ctx *fsm.Context, user store.ID, kind string, known bool) int64 {
	if !mailed(kind) {
		return 0
	}
	wrong := slices.DeleteFunc(missedToday(ctx, user), func(w wrongCode) bool { return w.Known != known })
	excess := len(wrong) + maxMisses - dailyMisses
	for _, other := range []string{EmailCode, PasswordCode} {
		if open := Challenges(ctx, user, other, ctx.Clock); other != kind && len(open) > 0 && open[0].Known == known {
			excess += maxMisses - int(open[0].Misses)
		}
	}
	if excess <= 0 {
		return 0
	}
	return int64(wrong[excess-1].At.Add(store.Day) - ctx.Clock)
}
