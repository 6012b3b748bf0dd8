package fsm

import "coffer/store"

// requestRow remembers what a request id was answered, in the same batch as
// its effect: the same id never applies twice while it is remembered.
type requestRow struct {
	ID       RequestID  `cbor:"1,keyasint"`
	BodyHash [32]byte   `cbor:"2,keyasint"`
	At       store.Time `cbor:"3,keyasint"` // by Applied.Elapsed
	Outcome  Outcome    `cbor:"4,keyasint"`
}

var requests = store.NewPartitioned("system.requests", func(r *requestRow) store.Bytes16 { return store.Bytes16(r.ID) })

// From version 2 on, an id leads to a row of a journal. Ids are random, so each flush rewrites
// most pages of their table, and the journal's pages are written once and compressed.
type (
	requestPlace struct {
		ID     RequestID `cbor:"1,keyasint"`
		Number uint64    `cbor:"2,keyasint,omitempty"`
	}
	outcomeRow struct {
		BodyHash [32]byte   `cbor:"1,keyasint"`
		At       store.Time `cbor:"2,keyasint"`
		Outcome  Outcome    `cbor:"3,keyasint"`
	}
)

var (
	requestIDs = store.NewPartitioned("system.request_ids", func(p *requestPlace) store.Bytes16 { return store.Bytes16(p.ID) }).Since(2).Scattered()
	outcomes   = store.NewJournal[outcomeRow]("system.outcomes").Since(2)
)

// remember stores the outcome of a request in the form of the version in force.
func remember(w store.Writer, r *Request, at store.Time, outcome Outcome) {
	if legacyKeepsOutcomesWithIDs(w) {
		requests.Put(w, at, requestRow{ID: r.RequestID, BodyHash: r.BodyHash, At: at, Outcome: outcome})
		return
	}
	requestIDs.Put(w, at, requestPlace{ID: r.RequestID, Number: outcomes.Add(w, outcomeRow{r.BodyHash, at, outcome})})
}

// recall returns the newest outcome of an id in either form, however old it is.
func recall(r store.Reader, id RequestID) (outcomeRow, bool) {
	if place, found := requestIDs.Get(r, store.Bytes16(id)); found && place.Number >= outcomes.First(r) {
		return outcomes.At(r, place.Number), true
	}
	row, found := requests.Get(r, store.Bytes16(id))
	return outcomeRow{row.BodyHash, row.At, row.Outcome}, found
}

// remembered answers a request whose id is known and not too old.
func (m *Machine) remembered(r store.Reader, request *Request) (Outcome, bool) {
	return m.recalled(r, Once{ID: request.RequestID, BodyHash: request.BodyHash}, m.applied.Elapsed)
}

// recalled is remembered at an age of the log. It reads nothing that applying changes.
func (m *Machine) recalled(r store.Reader, request Once, elapsed store.Time) (Outcome, bool) {
	row, found := recall(r, request.ID)
	if !found || row.At.Add(m.options.Retention(r)) <= elapsed {
		return Outcome{}, false
	}
	if row.BodyHash != request.BodyHash {
		return Outcome{Index: row.Outcome.Index, Rejection: ErrKeyReused}, true
	}
	if observe := m.options.Observe.Replayed; observe != nil {
		observe()
	}
	outcome := row.Outcome
	outcome.Replayed = true
	return outcome, true
}

// longestGap is how much one gap between two entries adds to the age of the log.
const longestGap = store.Minute

// keepTime adds what has passed since the entry before to the age of the log, by
// which requests are forgotten. Their ids keep money from being paid twice: a
// clock that was a day ahead for one entry must not make them old.
func (m *Machine) keepTime(clock store.Time) {
	before := m.applied.Elapsed
	m.applied.Elapsed = before.Add(min(max(0, int64(clock-m.applied.Clock)), longestGap))
	m.applied.Clock = clock
	if int64(before)/store.Hour != int64(m.applied.Elapsed)/store.Hour {
		m.dropOldRequests()
	}
	if int64(before)/store.Second != int64(m.applied.Elapsed)/store.Second {
		m.dropOldOutcomes()
	}
}

// dropOldRequests drops partitions wholly past their retention, as a write of its
// own.
func (m *Machine) dropOldRequests() {
	batch := m.db.Begin()
	before := m.applied.Elapsed.Add(-m.options.Retention(batch))
	requests.Drop(batch, before)
	requestIDs.Drop(batch, before)
	batch.Merge()
}

// droppedAtOnce is more outcomes than a second brings, and few enough for one flush to delete.
const droppedAtOnce = 256 * store.DropRows

// dropOldOutcomes drops outcomes past their retention, as a write of its own.
func (m *Machine) dropOldOutcomes() {
	batch := m.db.Begin()
	defer batch.Merge()
	first := outcomes.First(batch)
	kept, end := first, min(outcomes.Length(batch), first+droppedAtOnce)
	for kept+store.DropRows <= end && outcomes.At(batch, kept+store.DropRows-1).At.Add(m.options.Retention(batch)) <= m.applied.Elapsed {
		kept += store.DropRows
	}
	outcomes.Drop(batch, kept)
}
