package screening

import (
	"iter"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/store"
)

// record is an index row that leads from a subject to a chain entry about it: a check, a decision or a finished round.
// Rounds are indexed under the placeholder subject everybody.
type record struct {
	Subject store.ID `cbor:"1,keyasint"`
	Height  uint64   `cbor:"2,keyasint"`
	Set     uint64   `cbor:"3,keyasint,omitempty"` // zero for a decision
}

const everybody store.ID = "*"

var records = store.NewTable("screening.records", func(r *record) store.Pair[store.ID, store.Uint64] {
	return store.PairOf(r.Subject, ^store.Uint64(r.Height))
}).Since(Since)

// recordsBelow iterates over the records of a subject below a height, newest first.
func recordsBelow(r store.Reader, subject store.ID, height uint64) iter.Seq2[store.Cursor, record] {
	return records.Scan(r, subject, store.CursorBefore(^store.Uint64(height)))
}

// WasChecked reports whether a subject has had an individual check below a height. Rounds do not count.
func WasChecked(r store.Reader, subject store.ID, height uint64) bool {
	for _, earlier := range recordsBelow(r, subject, height) {
		if earlier.Set != 0 {
			return true
		}
	}
	return false
}

// isInRounds reports whether the rounds below a height count as having screened a subject. They never do for a payment. For
// a subject that was created after screening was switched on, they count only once it has had an individual check.
func isInRounds(r store.Reader, subject Ref, height uint64) bool {
	first, _ := VersionAt(r, 1)
	since := store.Time(0)
	if u, isUser := identity.Get(r, identity.TenantOf(r, subject.ID), subject.ID); isUser {
		since = u.CreatedAt
	} else if t, isPartner := identity.Partner(r, identity.PlatformOf(r, string(subject.ID)), subject.ID); isPartner {
		since = t.CreatedAt
	}
	isOlder := since != 0 && since <= first.At
	return !subject.Kind.IsPayment() && (isOlder || WasChecked(r, subject.ID, height))
}

// Evidence returns the heights of the chain entries that prove a subject's screening status at a height. These are the
// decisions on the subject, its last check, a later round that has covered it, and the imports that began the sets which
// the check and the round used. The result is empty if the subject had not been screened.
func Evidence(r store.Reader, subject Ref, height uint64) (heights []uint64) {
	for _, earlier := range recordsBelow(r, subject.ID, height) {
		if earlier.Set == 0 {
			heights = append(heights, earlier.Height)
		}
	}
	for _, check := range lastChecks(r, subject, height) {
		v, _ := VersionAt(r, check.Set)
		heights = append(heights, check.Height, v.Height)
	}
	return heights
}

// lastChecks returns the last check of a subject below a height, and then a later round that has covered it. Either may be missing.
func lastChecks(r store.Reader, subject Ref, height uint64) (checks []record) {
	for _, earlier := range recordsBelow(r, subject.ID, height) {
		if earlier.Set != 0 {
			checks = append(checks, earlier)
			break
		}
	}
	round, _ := store.Collect(recordsBelow(r, everybody, height), 1)
	if len(round) > 0 && isInRounds(r, subject, height) && (len(checks) == 0 || round[0].Height > checks[0].Height) {
		checks = append(checks, round[0])
	}
	return checks
}

// LastScreened returns the set of the latest check or finished round that has covered a subject, and the height of its chain entry.
// Both are zero if nothing has screened the subject. A proof would name the same entry.
func LastScreened(r store.Reader, subject Ref) (set, height uint64) {
	checks := lastChecks(r, subject, ledgerchain.Size(r)+1)
	if len(checks) == 0 {
		return 0, 0
	}
	last := checks[len(checks)-1]
	return last.Set, last.Height
}

func post(ctx *fsm.Context, event string, members ...ledger.Member) (height uint64, err error) {
	cited := ctx.Check
	defer func() { ctx.Check = cited }()
	ctx.Check = ""
	posted, err := ledger.Post(ctx, &ledger.Transaction{Module: ledger.AuditModule, Kind: ledgerchain.KindScreening, Private: append(members, ledger.Text("event", event))})
	return posted.Height, err
}

// recordImport writes the chain entry for an import. The entry names the current version of every list, so that it alone
// defines the new set.
func recordImport(ctx *fsm.Context, v *Version) (height uint64, err error) {
	var objects []string
	for _, current := range Lists(ctx) {
		objects = append(objects, object(ledger.Text("effect", string(current.Effect)), ledger.Text("list", current.List),
			ledger.Text("sha256", current.SHA256), ledger.Number("version", int64(current.Number))))
	}
	all := "[" + strings.Join(objects, ",") + "]"
	return post(ctx, "import", ledger.Number("set", int64(v.Set)), ledger.Text("list", v.List), ledger.Value("lists", all))
}

// object returns the fields as a JSON object in canonical form.
func object(members ...ledger.Member) string {
	return string(ledger.WithMembers([]byte("{}"), members...))
}

func (b Basis) members(more ...ledger.Member) []ledger.Member {
	return append(more, ledger.Number("set", int64(b.Set)), ledger.Number("matcher", b.Matcher), ledger.Number("threshold", b.Threshold))
}

// Cite makes the chain entries that the command writes refer to a check of a subject, until done is called. The subject
// must be clear. The customer can read the reference in a receipt, so it contains only the set and the subject's id, and
// nothing about hits or the threshold.
func (b Basis) Cite(ctx *fsm.Context, subject store.ID) (done func()) {
	before := ctx.Check
	ctx.Check = object(ledger.Number("set", int64(b.Set)), ledger.Text("subject", string(subject)))
	return func() { ctx.Check = before }
}

func recordCheck(ctx *fsm.Context, s *Subject) error {
	result := "clear"
	if s.Standing != Clear {
		result = "hit"
	}
	height, err := post(ctx, "check", s.Basis.members(ledger.Text("subject", string(s.Ref.ID)), ledger.Text("result", result))...)
	records.Put(ctx, record{Subject: s.Ref.ID, Height: height, Set: s.Basis.Set})
	return err
}

func recordRound(ctx *fsm.Context, round *Round) error {
	height, err := post(ctx, "round", round.Basis.members(ledger.Number("checked", round.Checked), ledger.Number("hits", round.Hits))...)
	records.Put(ctx, record{Subject: everybody, Height: height, Set: round.Basis.Set})
	return err
}

func recordDecision(ctx *fsm.Context, c *Case, v Verdict) (height uint64, err error) {
	height, err = post(ctx, "decision", ledger.Text("case", string(c.ID)), ledger.Text("subject", string(c.Subject.ID)),
		ledger.Text("subjectKind", string(c.Subject.Kind)), ledger.Text("verdict", string(v)))
	if c.Subject.Kind != Alert {
		records.Put(ctx, record{Subject: c.Subject.ID, Height: height})
	}
	return height, err
}
