package modules_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"coffer/fsm"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/modules"
	"coffer/node/offline"
	"coffer/snapshot/audit"
	"coffer/store"
)

// forgedState is the rows of a state by table, in the hands of somebody who has the program and no key.
type forgedState struct {
	rows    map[string][][]byte
	applied store.Applied
	policy  *audit.Policy
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

var wholeSchema = must(fsm.Schema(modules.All()))

func forgeable(b *bank.Bank, policy *audit.Policy) forgedState {
	s := forgedState{rows: map[string][][]byte{}, policy: policy}
	for name := range wholeSchema.Importers() {
		s.rows[name] = nil
	}
	for _, line := range b.Dump() {
		words := strings.Fields(line)
		name, below, _ := strings.Cut(words[0], "/")
		_, isTable := s.rows[name]
		if _, isIndex := strconv.ParseUint("0"+below, 16, 64); isTable && isIndex == nil {
			sealed := must(hex.DecodeString(words[3]))
			s.rows[name] = append(s.rows[name], sealed[:len(sealed)-4])
		}
	}
	b.Read(func(v *store.View) { s.applied = v.Applied() })
	return s
}

// with returns the state with other rows in one table.
func (s forgedState) with(table string, rows [][]byte) forgedState {
	s.rows = maps.Clone(s.rows)
	s.rows[table] = rows
	return s
}

// replacing changes texts in all rows of some tables, as strings.NewReplacer does.
func (s forgedState) replacing(tables string, pairs ...string) forgedState {
	for table := range strings.FieldsSeq(tables) {
		var rows [][]byte
		for _, row := range s.rows[table] {
			rows = append(rows, []byte(strings.NewReplacer(pairs...).Replace(string(row))))
		}
		s = s.with(table, rows)
	}
	return s
}

// withChainedAuditLog recomputes the hashes of the audit log, which have no key.
func (s forgedState) withChainedAuditLog() forgedState {
	var rows [][]byte
	var last [32]byte
	for _, row := range s.rows["system.audit"] {
		var record fsm.AuditRecord
		if store.Decode(row, &record) != nil {
			return s
		}
		record.Previous = last
		last = record.Hash()
		rows = append(rows, store.Encode(&record))
	}
	return s.with("system.audit", rows).with("system.audit_end", [][]byte{store.Encode(fields{1: len(rows), 2: last[:]})})
}

var errNoState = errors.New("no state can hold these rows")

// verify writes the rows through the store, which makes all keys, indexes and checksums anew, and checks them as a backup's.
func (s forgedState) verify(t *testing.T) (report offline.VerifyReport, err error) {
	db := must(store.Open(store.Options{Path: filepath.Join(t.TempDir(), "state.db"), Schema: wholeSchema, Stamp: []byte("forged")}))
	batch := db.Begin()
	batch.Activate(s.applied.Version)
	err = s.write(batch)
	batch.Merge()
	db.WriteSet(sha256.New())
	db.Commit(s.applied)
	if err == nil {
		err = offline.CheckState(t.Context(), offline.Verification{Policy: s.policy}, &report)(db)
	}
	return report, errors.Join(err, db.Abandon())
}

func (s forgedState) write(batch *store.Batch) (err error) {
	defer func() {
		if fault := recover(); fault != nil { // A unique index or a key refuses a row so.
			err = fmt.Errorf("%w: %v", errNoState, fault)
		}
	}()
	for name, table := range wholeSchema.Importers() {
		for _, row := range s.rows[name] {
			if err := table.Import(batch, 0, row); err != nil {
				return fmt.Errorf("%w: %w", errNoState, err)
			}
		}
	}
	return nil
}

// forger changes lists of rows. Its results may equal what it was given.
type forger struct {
	*rand.Rand
	// isOrdered says that the rows are those of a journal or a file. In a table, only their content counts.
	isOrdered bool
}

var forgeries = []string{"alter", "drop", "repeat", "swap"}

func (f forger) forge(how string, rows [][]byte) [][]byte {
	if len(rows) == 0 {
		return [][]byte{store.Encode(fields{})}
	}
	rows = slices.Clone(rows)
	one, other := f.IntN(len(rows)), f.IntN(len(rows))
	switch {
	case how == "alter":
		rows[one] = f.alter(rows[one])
	case how == "drop":
		rows = slices.Delete(rows, one, one+1)
	case how == "repeat" && f.isOrdered:
		rows = slices.Insert(rows, other, rows[one])
	case how == "repeat":
		rows = append(rows, f.alter(rows[one]))
	case f.isOrdered:
		rows[one], rows[other] = rows[other], rows[one]
	default:
		rows[one], rows[other] = f.swapMember(rows[one], rows[other])
	}
	return rows
}

func (f forger) alter(row []byte) []byte {
	var members fields
	if cbor.Unmarshal(row, &members) != nil || len(members) == 0 {
		return f.flip(row)
	}
	number := f.memberOf(members)
	members[number] = f.alterValue(members[number])
	return store.Encode(members)
}

func (f forger) memberOf(members fields) uint64 {
	return slices.Sorted(maps.Keys(members))[f.IntN(len(members))]
}

func (f forger) flip(text []byte) []byte {
	if len(text) == 0 {
		return []byte{'x'}
	}
	text = bytes.Clone(text)
	text[f.IntN(len(text))] ^= 1
	return text
}

func (f forger) alterValue(value any) any {
	switch value := value.(type) {
	case uint64:
		return value + 1
	case int64:
		return value - 1
	case bool:
		return !value
	case string:
		return string(f.flip([]byte(value)))
	case []byte:
		return f.flip(value)
	case []any:
		if len(value) > 0 {
			at := f.IntN(len(value))
			value[at] = f.alterValue(value[at])
		}
	case map[any]any:
		if len(value) > 0 {
			return store.Raw(f.alter(store.Encode(value)))
		}
	}
	return value
}

func (f forger) swapMember(one, other []byte) (first, second []byte) {
	var x, y fields
	if cbor.Unmarshal(one, &x) != nil || cbor.Unmarshal(other, &y) != nil || len(x) == 0 {
		return one, other
	}
	if number := f.memberOf(x); y[number] != nil {
		x[number], y[number] = y[number], x[number]
	}
	return store.Encode(x), store.Encode(y)
}

// differs reports whether a forgery has changed anything.
func (f forger) differs(before, after [][]byte) bool {
	if !f.isOrdered {
		before = slices.SortedFunc(slices.Values(before), bytes.Compare)
		after = slices.CompactFunc(slices.SortedFunc(slices.Values(after), bytes.Compare), bytes.Equal)
	}
	return !slices.EqualFunc(before, after, bytes.Equal)
}
