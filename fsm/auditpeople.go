package fsm

import (
	"crypto/sha256"
	"iter"
	"slices"
	"strings"

	"coffer/store"
)

// mention is a row of the audit log's index by person. It states that an audit record names a person.
type mention struct {
	Person string `cbor:"1,keyasint"`
	Number uint64 `cbor:"2,keyasint"` // the number of the audit record, counted from 1
}

// mentionKey sorts the mentions by person, and those of one person from newest to oldest.
type mentionKey = store.Pair[store.Bytes16, store.Newest]

var mentions = store.NewTable("system.audit_people", func(m *mention) mentionKey {
	return mentionKeyOf(m.Person, m.Number)
}).Since(StaffAuditVersion)

// personKey hashes a person's name for use in a key. Operators choose their own names, and not every string is a valid key.
func personKey(person string) store.Bytes16 {
	sum := sha256.Sum256([]byte(person))
	return store.Bytes16(sum[:16])
}

func mentionKeyOf(person string, number uint64) mentionKey {
	return store.PairOf(personKey(person), store.Newest(number))
}

// People returns everybody who performed the recorded action or decided on it. Users and nodes appear by id. Operators
// appear by name and by system account, without the "@machine" suffix.
func (r *AuditRecord) People() (people []string) {
	second := r.Second
	if at := strings.LastIndexByte(second, '@'); at >= 0 {
		second = second[:at]
	}
	for _, person := range []string{r.Actor.ID, r.Actor.Person(), second} {
		if person != "" && !slices.Contains(people, person) {
			people = append(people, person)
		}
	}
	return people
}

// indexRecord adds an audit record to the index by person, under the number that the record is about to get. The first call
// also stores the AuditStart.
func indexRecord(ctx *Context, number uint64, row *AuditRecord) {
	if !auditStarts.Has(ctx, "start") {
		auditStarts.Put(ctx, AuditStart{Number: number, Time: ctx.Now})
	}
	for _, person := range row.People() {
		mentions.Put(ctx, mention{Person: person, Number: number})
	}
}

func isIndexed(r store.Reader, number uint64, row *AuditRecord) bool {
	return !slices.ContainsFunc(row.People(), func(person string) bool { return !mentions.Has(r, mentionKeyOf(person, number)) })
}

// AuditPeople iterates over everybody whom an audit record names, from StaffAuditStart on; see AuditRecord.People. It
// yields each person once, in the order of the hashes of their names.
func AuditPeople(r store.Reader) iter.Seq[string] {
	return func(yield func(string) bool) {
		m, found := firstMention(r, store.All{}, nil)
		for found && yield(m.Person) {
			behindAll := store.CursorBefore(mentionKeyOf(m.Person, 0))
			m, found = firstMention(r, store.All{}, behindAll)
		}
	}
}

// LastMention returns the number of the newest audit record that names the person and whose number is less than below, or 0
// if there is none. Records from before StaffAuditStart are not indexed, so it does not find them.
func LastMention(r store.Reader, person string, below uint64) uint64 {
	m, _ := firstMention(r, personKey(person), store.CursorBefore(store.Newest(below)))
	return m.Number
}

func firstMention(r store.Reader, prefix store.Prefix, after store.Cursor) (mention, bool) {
	for _, m := range mentions.Scan(r, prefix, after) {
		return m, true
	}
	return mention{}, false
}
