package clerk

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/store"
)

// Import is an uploaded file of a bank that two people have agreed on, and whose import has not ended. An import takes many
// commands, and the node that submits them may stop. So this row lets staff see the file, and finish it on any node.
type Import struct {
	File    payment.WantedFile `cbor:"1,keyasint"`
	Upload  screening.Bundle   `cbor:"2,keyasint"`
	AskedBy store.ID           `cbor:"3,keyasint"`
	At      store.Time         `cbor:"4,keyasint"` // of the approval
}

// FileID names a file of a bank account. It is the input of EndImport.
type FileID struct {
	Tenant string `cbor:"1,keyasint"`
	SHA256 string `cbor:"2,keyasint"`
}

// ID names the file.
func (i *Import) ID() FileID { return FileID{Tenant: i.File.Tenant, SHA256: i.File.SHA256} }

func (id FileID) key() store.Text { return store.Text(payment.FileSubject(id.Tenant, id.SHA256)) }

var imports = store.NewTable("clerk.imports", func(i *Import) store.Text { return i.ID().key() }).Since(Since)

// Imports iterates over the imports that have not ended.
func Imports(r store.Reader) iter.Seq2[store.Cursor, Import] {
	return imports.Scan(r, store.All{}, nil)
}

// ImportOf returns the import of a file, if it has not ended.
func ImportOf(r store.Reader, id FileID) (Import, bool) { return imports.Get(r, id.key()) }

// EndImport forgets an import that is complete, or that staff have given up. It does nothing for an unknown one.
var EndImport = fsm.Command[FileID, fsm.Nothing]{
	Name: "clerk.end_import/1", Since: Since, Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{
		Title: "End of a bank file’s import",
		Act:   "end the import of the bank file {SHA256} for {Tenant}",
		Group: "money",
	},
}

func endImport(ctx *fsm.Context, id FileID) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	if imports.Has(ctx, id.key()) {
		imports.Delete(ctx, id.key())
	}
	return fsm.Nothing{}, nil
}
