package fsm

import (
	"crypto/sha256"
	"iter"
	"slices"
	"strings"

	"coffer/store"
)

// mention says that a record names a person.
type mention struct {
	Person string `cbor:"1,keyasint"`
	Number uint64 `cbor:"2,keyasint"` // of the record; the first has 1
}

// mentionKey puts the mentions of one person together, the newest first.
type mentionKey = store.Pair[store.Bytes16, store.Newest]

var mentions = store.NewTable("system.audit_people", func(m *mention) mentionKey {
	return mentionKeyOf(m.Person, m.Number)
}).Since(StaffAuditVersion)

// personKey is a hash, because operators choose their names and not every text is a key.
func personKey(person string) store.Bytes16 {
	sum := sha256.Sum256([]byte(person))
	return store.Bytes16(sum[:16])
}

func mentionKeyOf(person string, number uint64) mentionKey {
	return store.PairOf(personKey(person), store.Newest(number))
}

// People lists who has acted in a record or has decided on it: the ids of users and nodes, and
// the names and accounts of operators, without their machines.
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

// indexRecord enters the record that is about to get a number.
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

// AuditPeople iterates over the People of all records from StaffAuditStart on, each once and in no useful order.
func AuditPeople(r store.Reader) iter.Seq[string] {
	return func(yield func(string) bool) {
		m, found := firstMention(r, store.All{}, nil)
		for found && yield(m.Person) {
			behindAll := store.CursorBefore(mentionKeyOf(m.Person, 0))
			m, found = firstMention(r, store.All{}, behindAll)
		}
	}
}

// LastMention returns the number of the newest record below a number that names a person, or 0.
// It knows only the records from StaffAuditStart on.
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
