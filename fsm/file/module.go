package file

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:     "file",
		Tables:   fsm.Tables{Unbound: []store.Shape{files, chunks}},
		Commands: []fsm.Handler{fsm.Handle(BeginUpload, beginUpload), fsm.Handle(AddChunk, addChunk), fsm.Handle(Sweep, sweep)},
		Listens:  []fsm.Listener{identity.Erased.Listen(ownerErased)},
		Invariants: []fsm.Invariant{
			{Name: "kept files are whole, and their owners have keys", Check: keptReadable},
			{Name: "chunks add up to their files", Check: chunksAddUp},
		},
	}
}

func keptReadable(v *store.View) error {
	for _, f := range files.Scan(v, store.All{}, nil) {
		_, known := identity.Get(v, f.Tenant, f.Owner)
		_, keyed := identity.DataKeyOf(v, f.Owner)
		if !known || f.SweepAt == 0 && (!keyed || !f.whole()) {
			return fmt.Errorf("file %s of %s: known %v, with a key %v, whole %v", f.ID, f.Owner, known, keyed, f.whole())
		}
	}
	return nil
}

func chunksAddUp(v *store.View) error {
	var counted, there uint64
	for _, f := range files.Scan(v, store.All{}, nil) {
		counted += f.Chunks
	}
	for _, c := range chunks.Scan(v, store.All{}, nil) {
		if f, _ := files.Get(v, c.File); c.Number >= f.Chunks || !f.fits(c.Number, c.Sealed) {
			return fmt.Errorf("chunk %d with %d bytes is no part of file %s", c.Number, len(c.Sealed), c.File)
		}
		there++
	}
	if there != counted {
		return fmt.Errorf("%d chunks are there, %d are counted", there, counted)
	}
	return nil
}
