package holder

import (
	"errors"

	"coffer/fsm"
	"coffer/fsm/file"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/serial"
	"coffer/fsm/settings"
	"coffer/store"
)

// Record is all that a reviewer sees of a holder.
type Record struct {
	Holder  Holder   `cbor:"1,keyasint"`
	Profile Profile  `cbor:"2,keyasint"`
	Case    kyc.Case `cbor:"3,keyasint"`
	Files   []uint64 `cbor:"4,keyasint,omitempty"` // the number of each document of the case
}

// Record returns that of a holder.
func (h Holder) Record(r store.Reader) Record {
	record := Record{Holder: h, Profile: h.Profile(r), Case: kyc.Of(r, h.Tenant, h.User)}
	for _, d := range record.Case.Documents {
		record.Files = append(record.Files, serial.Of(r, d.File))
	}
	return record
}

// revise lets the case follow a part that has changed.
func (h Holder) revise(ctx *fsm.Context, part string, documents []kyc.Document) (Record, error) {
	identity.Audit(ctx, identity.MoneyTrail, h.User, "kyc_submitted", fsm.Text("part", part))
	u, _ := identity.Get(ctx, h.Tenant, h.User)
	p := h.Profile(ctx)
	err := kyc.Revise(ctx, u, kyc.Revision{
		Documents: documents, Described: len(p.Personal) > 0 && len(p.Addresses) > 0, Trusted: settings.VerifyHolders.Of(ctx),
	})
	return h.Record(ctx), err
}

// Files numbers the files of documents.
const Files serial.Kind = "file"

// Papers is the input of HandIn.
type Papers struct {
	Holder    uint64         `cbor:"1,keyasint"`
	Amend     bool           `cbor:"2,keyasint,omitempty"`
	Documents []kyc.Document `cbor:"3,keyasint"`
}

// Check answers what HandIn would, files aside. So nothing is uploaded in vain.
func (c Papers) Check(r store.Reader, h Holder) error {
	err := inTurn(len(kyc.Of(r, h.Tenant, h.User).Documents) > 0, c.Amend)
	if err == nil && kyc.Claimed(r, h.Tenant, h.User, c.Documents) {
		return kyc.ErrSamePerson
	}
	return err
}

// HandIn adds uploaded documents to a record, in the place of those of their types.
var HandIn = fsm.Command[Papers, Record]{
	Name: "holder.hand_in/1", Rejects: fsm.Rejections{ErrNoHolder, ErrStated, ErrUnstated, kyc.ErrSamePerson, kyc.ErrDocuments, file.ErrNoFile},
	Words: fsm.Words{Title: "KYC application"},
}

func handIn(ctx *fsm.Context, c Papers) (Record, error) {
	h, err := Find(ctx, c.Holder)
	if err != nil {
		return Record{}, err
	}
	if err := c.Check(ctx, h); err != nil {
		return Record{}, err
	}
	if _, err := h.revise(ctx, "documents", c.Documents); err != nil {
		return Record{}, err
	}
	for _, d := range c.Documents {
		Files.Assign(ctx, h.Tenant, d.File)
	}
	return h.Record(ctx), nil
}

// ErrVerifiedTwice refuses to verify a document with which somebody else was verified
// while it waited.
var ErrVerifiedTwice = fsm.Reject(fsm.Conflict, "holder_verified_twice")

// Decision is the input of Decide.
type Decision struct {
	Holder uint64 `cbor:"1,keyasint"`
	Verify bool   `cbor:"2,keyasint,omitempty"`
	Reason string `cbor:"3,keyasint,omitempty"` // encrypted
}

// Decide verifies or rejects a complete record, or rejects a verified one.
var Decide = fsm.Command[Decision, Record]{
	Name: "holder.decide/1", Rejects: fsm.Rejections{ErrNoHolder, kyc.ErrClosed, ErrVerifiedTwice},
	Words: fsm.Words{
		Title:        "KYC decision",
		Act:          "reject the KYC application of card holder {Holder}",
		Group:        "customers",
		VariantField: "Verify",
		Variants:     map[string]fsm.Words{"true": {Act: "verify card holder {Holder}"}},
	},
}

func decide(ctx *fsm.Context, c Decision) (Record, error) {
	h, err := Find(ctx, c.Holder)
	if err != nil {
		return Record{}, err
	}
	err = kyc.Review(ctx, kyc.Of(ctx, h.Tenant, h.User), c.Verify, c.Reason)
	if errors.Is(err, kyc.ErrSamePerson) {
		return Record{}, ErrVerifiedTwice
	}
	return h.Record(ctx), err
}

// Look is the input of ViewFile.
type Look struct {
	File uint64 `cbor:"1,keyasint"`
}

// ViewFile notes on a holder's trail who looks at a document, before it is shown.
var ViewFile = fsm.Command[Look, file.File]{
	Name: "holder.view_file/1", Rejects: fsm.Rejections{file.ErrNoFile},
	Words: fsm.Words{Act: "look at KYC document {File}", Group: "customers"},
}

func viewFile(ctx *fsm.Context, c Look) (file.File, error) {
	id, _ := Files.Find(ctx, ctx.Actor.Tenant, c.File)
	f, _ := file.Get(ctx, ctx.Actor.Tenant, id)
	if _, there := identity.Active(ctx, f.Tenant, f.Owner); !there || ctx.Actor.Kind != fsm.Key {
		return file.File{}, file.ErrNoFile
	}
	identity.Audit(ctx, identity.MoneyTrail, f.Owner, "kyc_document_viewed", fsm.Text("file", string(id)))
	return f, nil
}
