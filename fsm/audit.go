package fsm

import (
	"crypto/sha256"
	"fmt"

	"coffer/store"
)

// AuditRecord is one thing that an operator has asked of the cluster, or that
// changed who belongs to it. Since version 3 it may also be an act of staff, or a role
// that the identity provider has changed. Records are never changed or removed, and each
// holds the hash of the one before.
type AuditRecord struct {
	Index    uint64     `cbor:"1,keyasint"` // of its log entry
	Time     store.Time `cbor:"2,keyasint"`
	Actor    Actor      `cbor:"3,keyasint"`
	Reason   string     `cbor:"4,keyasint,omitempty"` // as the operator has given it
	Command  string     `cbor:"5,keyasint"`
	Input    store.Raw  `cbor:"6,keyasint"`           // of the command
	Refused  string     `cbor:"7,keyasint,omitempty"` // code of the rejection
	Previous [32]byte   `cbor:"8,keyasint"`           // hash of the record before, zero for the first
	Second   string     `cbor:"9,keyasint,omitempty"` // operator or user who has let it happen, or refused it

	Roles       []string `cbor:"10,keyasint,omitempty" since:"3"` // that Actor held then, if they are staff
	SecondRoles []string `cbor:"11,keyasint,omitempty" since:"3"` // that Second held then
	Waits       bool     `cbor:"12,keyasint,omitempty" since:"3"` // staff have asked for it, and another person has to agree

	// Subject is whom the act concerns, where the input names them only by a hash, which the record must not keep.
	Subject store.ID `cbor:"13,keyasint,omitempty" since:"7"`
}

// auditEnd is the end of the chain of records: without it, nobody would miss the
// last ones.
type auditEnd struct {
	Length uint64   `cbor:"1,keyasint"`
	Hash   [32]byte `cbor:"2,keyasint"` // of the last record
}

var (
	audit     = store.NewJournal[AuditRecord]("system.audit")
	auditEnds = store.NewTable("system.audit_end", func(*auditEnd) store.ID { return "end" })
)

// hashAudit is the hash of a record as it is stored.
func hashAudit(stored []byte) (hash [32]byte) {
	h := sha256.New()
	h.Write([]byte("coffer/audit/1\n"))
	h.Write(stored)
	h.Sum(hash[:0])
	return hash
}

// Hash is what the next record must hold as Previous.
func (r AuditRecord) Hash() [32]byte { return hashAudit(store.Encode(&r)) }

// audited tells whether a request belongs on the record: all that operators ask,
// what nodes do to the membership and to the epoch, and what nodes try that have no
// vote.
func audited(h Handler, r *Request) bool {
	return r.Actor.Kind == Operator && !h.unrecorded || h.audited || r.Actor.NoVote
}

// record puts a request on the record, in the same batch as its effect, or in
// one of its own if there is none.
func record(ctx *Context, r *Request, refusal *Rejection) {
	row := AuditRecord{Actor: r.Actor, Reason: r.Reason, Command: r.Command, Input: r.Payload}
	if refusal != nil {
		row.Refused = refusal.Code
	}
	Record(ctx, row)
}

// Record adds a row to the record of operators. It sets entry, time and the hash before.
func Record(ctx *Context, row AuditRecord) {
	end, _ := auditEnds.Get(ctx, "end")
	if !LegacyAuditsOnlyOperators(ctx) {
		mustFollow(Recording.Fire(ctx, &row))
		indexRecord(ctx, end.Length+1, &row)
	}
	row.Index, row.Time, row.Previous = ctx.Index, ctx.Now, end.Hash
	end.Length, end.Hash = audit.Add(ctx, row)+1, row.Hash()
	auditEnds.Put(ctx, end)
}

// AuditLength is the number of records, and the hash of the last one.
func AuditLength(r store.Reader) (length uint64, last [32]byte) {
	end, _ := auditEnds.Get(r, "end")
	return end.Length, end.Hash
}

// AuditHashAt is the hash that AuditLength returned when the log had so many records. It is zero beyond the log.
func AuditHashAt(r store.Reader, length uint64) (last [32]byte) {
	if length == 0 || length > audit.Length(r) {
		return last
	}
	return hashAudit(audit.Get(r, length-1))
}

// AuditTables are those of the audit log.
func AuditTables() []store.Shape { return []store.Shape{audit, auditEnds} }

// Audit returns up to limit records from number from on, the first being 0.
func Audit(r store.Reader, from uint64, limit int) []AuditRecord {
	var records []AuditRecord
	for number := from; number < audit.Length(r) && len(records) < limit; number++ {
		records = append(records, audit.At(r, number))
	}
	return records
}

// auditChains is an invariant: every record holds the hash of the one before,
// and the last one is the last that was written.
func auditChains(v *store.View) error {
	var end auditEnd
	start, indexed := StaffAuditStart(v)
	for number, row := range audit.Scan(v, 0, audit.Length(v)) {
		if row.Err != nil {
			return fmt.Errorf("audit record %d: %w", number, row.Err)
		}
		var r AuditRecord
		if err := store.Decode(row.Bytes, &r); err != nil {
			return fmt.Errorf("audit record %d: %w", number, err)
		}
		if r.Previous != end.Hash {
			return fmt.Errorf("audit record %d does not follow the one before", number)
		}
		if indexed && number+1 >= start.Number && !isIndexed(v, number+1, &r) {
			return fmt.Errorf("audit record %d is missing in the index of people", number)
		}
		end.Length, end.Hash = number+1, hashAudit(row.Bytes)
	}
	if length, last := AuditLength(v); length != end.Length || last != end.Hash {
		return fmt.Errorf("the audit ends after %d records with %x, %d were written up to %x", end.Length, end.Hash[:4], length, last[:4])
	}
	return nil
}

// Longest texts of a Note, in bytes.
const (
	longestAction = 40
	longestAbout  = 1000
)

// Note is the input of RecordAction.
type Note struct {
	Action string `cbor:"1,keyasint"` // such as "backup"
	About  string `cbor:"2,keyasint,omitempty"`
}

// ErrNoteTooLong refuses a note that is empty or longer than a record takes.
var ErrNoteTooLong = Reject(Invalid, "note_too_long")

// RecordAction puts on the record what an operator does that is no command, such
// as a backup. It changes nothing else.
var RecordAction = Command[Note, Nothing]{
	Name: "system.record_action/1", System: true, Rejects: Rejections{ErrNotPermitted, ErrNoteTooLong},
	Words: Words{
		Act:          "record “{words:Action}” ({About})",
		Group:        "cluster",
		VariantField: "Action",
		Variants: map[string]Words{
			"archive":    {Act: "archive the {About}", Group: "books"},
			"backup":     {Act: "take a backup ({About})"},
			"demote":     {Act: "take the vote from a node ({About})"},
			"denied":     {Act: "try what their roles do not allow ({About})", Group: "access"},
			"export":     {Act: "export a {About}", Group: "books"},
			"look":       {Act: "look at {About}", Group: "customers"},
			"membership": {Act: "change the members of the cluster ({About})"},
			"promote":    {Act: "give a node a vote ({About})"},
			"remove":     {Act: "remove a node ({About})"},
			"transfer":   {Act: "change the leader ({About})"},
			"verify":     {Act: "verify the hash chain ({About})"},
		},
	},
}

func recordAction(ctx *Context, c Note) (Nothing, error) {
	if ctx.Actor.Kind != Operator {
		return Nothing{}, ErrNotPermitted
	}
	if c.Action == "" || len(c.Action) > longestAction || len(c.About) > longestAbout {
		return Nothing{}, ErrNoteTooLong
	}
	return Nothing{}, nil
}
