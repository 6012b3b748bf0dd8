package identity

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// Attempt is one try at a password, named by keyed hashes of the door: state holds
// no address of anybody, and an e-mail without an account counts like one with.
type Attempt struct {
	Account store.Bytes16 `cbor:"1,keyasint"`           // the e-mail address in its tenant
	Source  store.Bytes16 `cbor:"2,keyasint"`           // where the try comes from
	Visit   store.Bytes16 `cbor:"3,keyasint"`           // that source at that account
	Known   bool          `cbor:"4,keyasint,omitempty"` // the source has signed in there before
}

// Tally counts wrong passwords. So many at once are free, and one is forgiven with
// every pause.
type Tally struct {
	Key   store.Bytes16
	free  int64
	pause int64 // microseconds
}

// Tallies are those that a wrong password counts for. A known source has one of its
// own, so that strangers cannot lock the owner out. They share one for the account,
// wherever they come from, and each has one for all accounts.
func (a *Attempt) Tallies() []Tally {
	if a.Known {
		return []Tally{{a.Visit, 10, 3 * store.Minute}}
	}
	return []Tally{{a.Account, 10, 3 * store.Minute}, {a.Source, 30, store.Minute}}
}

// guesses are the wrong passwords of a tally in one number.
type guesses struct {
	Key      store.Bytes16 `cbor:"1,keyasint"`
	Forgiven store.Time    `cbor:"2,keyasint"` // when all of them are, by the clock of the leader
}

var guessed = store.NewPartitioned("identity.guesses", func(g *guesses) store.Bytes16 { return g.Key })

// debt is how long it takes to forgive all wrong passwords, in microseconds. More
// than that is of a clock that was ahead, and nobody has to wait for it.
func (t Tally) debt(r store.Reader, now store.Time) int64 {
	row, _ := guessed.Get(r, t.Key)
	debt := max(0, int64(row.Forgiven-now))
	if debt > 2*t.free*t.pause {
		return 0
	}
	return debt
}

// Left is how many wrong passwords are still free by the clock of the caller. When
// none is, wait says for how many microseconds.
func (t Tally) Left(r store.Reader, now store.Time) (left, wait int64) {
	debt := t.debt(r, now)
	if left = t.free - (debt+t.pause-1)/t.pause; left > 0 {
		return left, 0
	}
	return 0, debt - (t.free-1)*t.pause
}

// ErrTooManyGuesses refuses whoever comes while no wrong password is free. It is said
// of right ones too, or it would tell them.
var ErrTooManyGuesses = fsm.Reject(fsm.Limited, "rate_limit_exceeded")

// Due refuses an attempt while no wrong password is free by the clock of the caller.
func (a *Attempt) Due(r store.Reader, now store.Time) error {
	for _, t := range a.Tallies() {
		if left, wait := t.Left(r, now); left <= 0 {
			return tooManyFor(wait)
		}
	}
	return nil
}

func tooManyFor(wait int64) error {
	return ErrTooManyGuesses.With(fsm.Number("retryAfterSeconds", (wait+store.Second-1)/store.Second))
}

// due judges an attempt anew: many doors may have let one in where one guess was free,
// and only the log knows which of them was first.
func (a *Attempt) due(ctx *fsm.Context) error { return a.Due(ctx, ctx.Clock) }

// charge counts a wrong password wherever it belongs.
func (a *Attempt) charge(ctx *fsm.Context) {
	for _, t := range a.Tallies() {
		t.charge(ctx)
	}
	guessed.Drop(ctx, ctx.Now.Add(-guessesKept))
}

// charge counts a wrong password. What exceeds the free ones is not added up, so
// that no row counts for longer than they take.
func (t Tally) charge(ctx *fsm.Context) {
	debt := min(t.debt(ctx, ctx.Clock)+t.pause, t.free*t.pause)
	guessed.Put(ctx, ctx.Now, guesses{Key: t.Key, Forgiven: ctx.Clock.Add(debt)})
}

// guessesKept is longer than any tally takes to forgive all.
const guessesKept = store.Hour

// Failure is the input of RecordFailure.
type Failure struct {
	User    store.ID `cbor:"1,keyasint"` // empty for an address without an account
	Action  string   `cbor:"2,keyasint"` // such as "login.failed"
	Attempt Attempt  `cbor:"3,keyasint"`
	Nonce   int64    `cbor:"4,keyasint,omitempty"` // of the challenge that it was to answer
}

// RecordFailure counts a wrong password or code, and puts it on the trail of the user
// it was aimed at. It refuses one that was not due: nobody may hear what it was.
var RecordFailure = fsm.Command[Failure, fsm.Nothing]{
	Name: "identity.record_failure/1", Rejects: fsm.Rejections{ErrTooManyGuesses},
	Words: fsm.Words{Title: "Wrong password or code"},
}

func recordFailure(ctx *fsm.Context, c Failure) (fsm.Nothing, error) {
	if err := c.Attempt.due(ctx); err != nil {
		return fsm.Nothing{}, err
	}
	c.Attempt.charge(ctx)
	if _, ok := Active(ctx, ctx.Actor.Tenant, c.User); ok {
		Audit(ctx, AuthTrail, c.User, c.Action)
		miss(ctx, c.User, c.Nonce)
	}
	return fsm.Nothing{}, nil
}

// maxVisits is how many sources an account knows.
const maxVisits = 16

// Knows tells that a source has signed in with this credential, now or lately.
func (c *Credential) Knows(visit store.Bytes16) bool { return slices.Contains(c.Visits, visit) }

// visited makes a source the latest of those that an account knows.
func (c *Credential) visited(visit store.Bytes16) {
	others := slices.DeleteFunc(slices.Clone(c.Visits), func(v store.Bytes16) bool { return v == visit })
	c.Visits = append([]store.Bytes16{visit}, others[:min(len(others), maxVisits-1)]...)
}
