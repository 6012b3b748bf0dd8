package store

import (
	"fmt"
	"runtime/debug"
)

// Values calls visit with each encoded row of the named bucket in key order, after verifying the row's checksum. A value is
// valid only until the next call of visit. Values stops at the first error, and returns damage as a Corruption.
func (e *Export) Values(name string, visit func(value []byte) error) (err error) {
	schema := e.view.db.schema
	declared := schema.names[name]
	if declared == nil || declared == metaRows || declared == runRows {
		return fmt.Errorf("there is no bucket %q", name)
	}
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer onCorruption(func(damage Corruption) { err = damage })
	x := exporter{base: e.view.base, visit: func(r Row) error { return visit(r.Value()) }}
	return x.bucket(schema.rank(declared), declared)
}

// Importer is a table or journal that takes rows in their encoded form. It lets a
// migration fill the tables of all domains without knowing their types.
type Importer interface {
	// Import writes one row and updates every index. A table returns an error if value does not decode as its row type. The
	// time at selects the partition of a partitioned table; other shapes ignore it.
	Import(w Writer, at Time, value []byte) error
}

// Importers returns all tables and journals by their names.
func (s *Schema) Importers() map[string]Importer {
	all := map[string]Importer{}
	for _, shape := range s.shapes {
		if importer, ok := shape.(Importer); ok {
			all[shape.shape().buckets()[0].name] = importer
		}
	}
	return all
}

// Import is Put for an encoded row.
func (t *Table[K, T]) Import(w Writer, _ Time, value []byte) error {
	return t.untyped.putEncoded(w, value)
}

func (t *untypedTable) putEncoded(w Writer, value []byte) error {
	row := t.newRow()
	if err := Decode(value, row); err != nil {
		return err
	}
	t.put(w, row, anyChange)
	return nil
}

// Import is Put for an encoded row.
func (p *Partitioned[K, T]) Import(w Writer, at Time, value []byte) error {
	var row T
	if err := Decode(value, &row); err != nil {
		return err
	}
	p.Put(w, at, row)
	return nil
}

// Import appends the encoded row to the journal unchanged.
func (j *RawJournal) Import(w Writer, _ Time, value []byte) error {
	j.Append(w, value)
	return nil
}
