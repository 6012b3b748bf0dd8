package kyc

import (
	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/identity"
	"coffer/store"
)

// Purpose is that of the files which cases keep.
const Purpose = "kyc"

// MaxDocuments bounds the documents of a case.
const MaxDocuments = 12

// Document is a paper, or one side of it.
type Document struct {
	Type      string   `cbor:"1,keyasint"`
	Reference string   `cbor:"2,keyasint,omitempty"` // if it is kept elsewhere
	File      store.ID `cbor:"3,keyasint,omitempty"` // if it is kept here
	// What those of an ongoing case have besides.
	Details    string     `cbor:"4,keyasint,omitempty"` // in the words of a surface, encrypted
	Person     string     `cbor:"5,keyasint,omitempty"` // keyed hash of the number, if it proves an identity
	ValidUntil store.Time `cbor:"6,keyasint,omitempty"` // likewise
	AddedAt    store.Time `cbor:"7,keyasint,omitempty"`
}

// Rejections of what is done to a case by its id.
var (
	ErrNoCase    = fsm.Reject(fsm.NotFound, "kyc_not_found")
	ErrClosed    = fsm.Reject(fsm.Conflict, "kyc_closed")
	ErrDocuments = fsm.Reject(fsm.Invalid, "too_many_documents")
)

// Papers is the input of AddDocuments. Its members are those of Case.
type Papers struct {
	Case       store.ID   `cbor:"1,keyasint"`
	NumberKind string     `cbor:"2,keyasint"`
	Number     string     `cbor:"3,keyasint"`
	Person     string     `cbor:"4,keyasint"`
	Documents  []Document `cbor:"5,keyasint"`
}

// AddDocuments hands in what a case waits for, once, and puts it in review. The id of
// the case is the only credential.
var AddDocuments = fsm.Command[Papers, fsm.Nothing]{
	Name: "kyc.add_documents/1", Rejects: fsm.Rejections{ErrNoCase, ErrClosed, ErrDocuments, file.ErrNoFile},
	Words: fsm.Words{Act: "add documents to KYC inquiry {Case}", Group: "customers"},
}

func addDocuments(ctx *fsm.Context, c Papers) (fsm.Nothing, error) {
	k, ok := Get(ctx, ctx.Actor.Tenant, c.Case)
	if !ok || k.Ongoing {
		return fsm.Nothing{}, ErrNoCase
	}
	if k.Status != Created || k.Expired(ctx.Now) {
		return fsm.Nothing{}, ErrClosed
	}
	k.NumberKind, k.Number, k.Person = c.NumberKind, c.Number, c.Person
	if err := attach(ctx, &k, c.Documents); err != nil {
		return fsm.Nothing{}, err
	}
	identity.Audit(ctx, identity.MoneyTrail, k.User, "kyc_submitted")
	return fsm.Nothing{}, change(ctx, &k, Pending)
}

// attach gives a case its documents, and keeps their files.
func attach(ctx *fsm.Context, k *Case, documents []Document) error {
	if len(documents) > MaxDocuments {
		return ErrDocuments
	}
	for _, d := range documents {
		if d.File == "" {
			continue
		}
		if err := file.Keep(ctx, k.User, Purpose, d.File); err != nil {
			return err
		}
	}
	k.Documents = documents
	return nil
}

// userErased forgets the documents whose files go with the user's key.
func userErased(ctx *fsm.Context, user store.ID) error {
	for _, k := range casesOf(ctx, user) {
		k.Documents = nil
		cases.Put(ctx, k)
	}
	return nil
}
