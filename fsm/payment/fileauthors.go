package payment

import (
	"coffer/fsm"
	"coffer/store"
)

// fileAuthorsVersion is the state-machine version from which the entries of an import name who has allowed its file.
const fileAuthorsVersion = 6

// allowedFile says who has asked for the import of a bank's file, and who has approved that. The row outlasts the permit,
// because staff may finish an import on a later day, and a bank connection may import a file again.
type allowedFile struct {
	Tenant  string      `cbor:"1,keyasint"`
	SHA256  string      `cbor:"2,keyasint"`
	Authors fsm.Authors `cbor:"3,keyasint"`
}

var allowedFiles = store.NewTable("payment.allowed_files", func(f *allowedFile) fileKey {
	return store.PairOf(store.Text(f.Tenant), store.Text(f.SHA256))
}).Since(fileAuthorsVersion)

// KeepFileAuthors makes the authors of the current command those of everything that the import of a file books. One person
// who repeats the command does not replace two who have agreed.
func KeepFileAuthors(ctx *fsm.Context, tenant, sha256 string) {
	if legacyOmitsFileAuthors(ctx) {
		return
	}
	authors := ctx.Authors()
	if authors.Approver != "" || fileAuthors(ctx, tenant, sha256).Approver == "" {
		allowedFiles.Put(ctx, allowedFile{Tenant: tenant, SHA256: sha256, Authors: authors})
	}
}

func fileAuthors(r store.Reader, tenant, sha256 string) fsm.Authors {
	f, _ := allowedFiles.Get(r, store.PairOf(store.Text(tenant), store.Text(sha256)))
	return f.Authors
}

// attributeToFile is AttributeToBank for a step of an import. If people have allowed the file, the entries name them, whoever
// has sent the step. The audit log still names the sender.
func attributeToFile(ctx *fsm.Context, tenant, sha256 string) {
	if sha256 != "" {
		ctx.Attribute(fileAuthors(ctx, tenant, sha256))
	}
	ctx.AttributeToBank()
}
