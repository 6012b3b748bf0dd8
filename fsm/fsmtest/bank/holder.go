package bank

import (
	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/store"
)

// Holder registers an active user of the acting app. No two in a bank have one name.
func (b *Bank) Holder(name string) holder.Holder {
	var versions []identity.KeyVersion
	b.Read(func(v *store.View) { versions = identity.KeyVersions(v) })
	return fsmtest.Must(b.Machine, holder.Register, holder.Registration{
		Status: holder.Active, FirstName: name, LastName: "Example", FullName: name + " Example",
		Email: holder.Contact{Sealed: name, Hash: name}, Phone: holder.Contact{Sealed: name, Hash: name, Local: name},
		Key: identity.WrappedKey{ID: store.ID("key of " + name), Version: uint32(max(1, len(versions))), Wrapped: []byte{1}},
	})
}

// Passport uploads one with a number for a holder. It is valid for ten years.
func (b *Bank) Passport(h holder.Holder, number string) []kyc.Document {
	scan := b.Upload(fsm.Actor{Tenant: h.Tenant, ID: string(h.User)}, kyc.Purpose)
	return []kyc.Document{{Type: "PASSPORT", File: scan, Details: "sealed", Person: number, ValidUntil: h.CreatedAt.Add(3650 * store.Day)}}
}

// Complete hands in the whole record of a holder, with a passport of a number.
func (b *Bank) Complete(h holder.Holder, number string) holder.Record {
	said := holder.Statement{Holder: h.Number, Type: "MAILING", Fields: []holder.Field{{Name: "name", Sealed: "sealed"}}}
	fsmtest.Must(b.Machine, holder.StatePersonal, said)
	fsmtest.Must(b.Machine, holder.StateAddress, said)
	return fsmtest.Must(b.Machine, holder.HandIn, holder.Papers{Holder: h.Number, Documents: b.Passport(h, number)})
}

// VerifiedHolder is a Holder who may get cards and send transfers.
func (b *Bank) VerifiedHolder(name string) holder.Holder {
	h := b.Holder(name)
	if b.Complete(h, name).Case.Status != kyc.Verified {
		fsmtest.Must(b.Machine, holder.Decide, holder.Decision{Holder: h.Number, Verify: true})
	}
	return h
}
