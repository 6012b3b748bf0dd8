package store

import "reflect"

// rowKind is everything that an untypedTable knows about its row type.
type rowKind struct {
	typ     reflect.Type
	zero    any                // points to a zero row, which must not be modified
	newCell func() *cell       // allocates a cell and its row together
	copy    func(dst, src any) // overwrites one row with another
}

// rowKindOf returns the rowKind for rows of type T. A cell and its row share one allocation so that the processor fetches
// them together. That matters because a batch of transfers spends most of its time waiting for memory.
func rowKindOf[T any]() rowKind {
	newCell := func() *cell {
		both := new(struct {
			cell cell
			row  T
		})
		both.cell.row = &both.row
		return &both.cell
	}
	copyRow := func(dst, src any) { *dst.(*T) = *src.(*T) }
	return rowKind{typ: reflect.TypeFor[T](), zero: new(T), newCell: newCell, copy: copyRow}
}

func (k *rowKind) newRow() any { return reflect.New(k.typ).Interface() }
