package holder

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/serial"
	"coffer/store"
)

// Field is one thing said of a holder. Each is encrypted by itself, so two amendments at
// the same time lose nothing.
type Field struct {
	Name   string `cbor:"1,keyasint"`
	Sealed string `cbor:"2,keyasint"`
}

// Address is a holder's only one of its type.
type Address struct {
	Number uint64  `cbor:"1,keyasint"`
	Type   string  `cbor:"2,keyasint"`
	Fields []Field `cbor:"3,keyasint"`
}

// Profile is what identifies a holder besides documents.
type Profile struct {
	User      store.ID  `cbor:"1,keyasint"`
	Personal  []Field   `cbor:"2,keyasint,omitempty"`
	Addresses []Address `cbor:"3,keyasint,omitempty"`
}

const addressNumbers serial.Kind = "address"

var profiles = store.NewTable("holder.profiles", func(p *Profile) store.ID { return p.User })

// Profile returns that of a holder, which is empty at first.
func (h Holder) Profile(r store.Reader) Profile {
	p, _ := profiles.Get(r, h.User)
	p.User = h.User
	return p
}

// AddressAt is the place of a type among the addresses, or -1.
func (p Profile) AddressAt(kind string) int {
	return slices.IndexFunc(p.Addresses, func(a Address) bool { return a.Type == kind })
}

// Rejections of a part of a record: personal data, an address or the documents.
var (
	ErrStated   = fsm.Reject(fsm.Conflict, "kyc_part_exists")
	ErrUnstated = fsm.Reject(fsm.Conflict, "kyc_part_missing")
	ErrLocked   = fsm.Reject(fsm.Conflict, "kyc_locked")
)

// inTurn refuses to state a part twice, or to amend one that is not there.
func inTurn(stated, amend bool) error {
	switch {
	case stated == amend:
		return nil
	case stated:
		return ErrStated
	}
	return ErrUnstated
}

// Statement is the input of StatePersonal and StateAddress.
type Statement struct {
	Holder uint64  `cbor:"1,keyasint"`
	Amend  bool    `cbor:"2,keyasint,omitempty"`
	Type   string  `cbor:"3,keyasint,omitempty"` // of an address
	Fields []Field `cbor:"4,keyasint,omitempty"`
}

// over returns the fields of a statement with those earlier ones that it does not name.
func (c Statement) over(earlier []Field) []Field {
	kept := slices.DeleteFunc(slices.Clone(earlier), func(old Field) bool {
		return slices.ContainsFunc(c.Fields, func(f Field) bool { return f.Name == old.Name })
	})
	return append(kept, c.Fields...)
}

// StatePersonal records who a holder is. A decision locks it.
var StatePersonal = fsm.Command[Statement, Record]{
	Name: "holder.state_personal/1", Rejects: fsm.Rejections{ErrNoHolder, ErrStated, ErrUnstated, ErrLocked},
}

func statePersonal(ctx *fsm.Context, c Statement) (Record, error) {
	h, err := Find(ctx, c.Holder)
	if err != nil {
		return Record{}, err
	}
	p := h.Profile(ctx)
	if err := inTurn(len(p.Personal) > 0, c.Amend); err != nil {
		return Record{}, err
	}
	if kyc.StatusOf(ctx, h.Tenant, h.User).Verdict() != kyc.Pending {
		return Record{}, ErrLocked
	}
	p.Personal = c.over(p.Personal)
	profiles.Put(ctx, p)
	identity.Identified(ctx, h.User)
	return h.revise(ctx, "personal", nil)
}

// StateAddress records an address. People move, so no decision locks it.
var StateAddress = fsm.Command[Statement, Record]{Name: "holder.state_address/1", Rejects: fsm.Rejections{ErrNoHolder, ErrStated, ErrUnstated}}

func stateAddress(ctx *fsm.Context, c Statement) (Record, error) {
	h, err := Find(ctx, c.Holder)
	if err != nil {
		return Record{}, err
	}
	p := h.Profile(ctx)
	at := p.AddressAt(c.Type)
	if err := inTurn(at >= 0, c.Amend); err != nil {
		return Record{}, err
	}
	p.Addresses = slices.Clone(p.Addresses)
	if c.Amend {
		p.Addresses[at].Fields = c.over(p.Addresses[at].Fields)
	} else {
		p.Addresses = append(p.Addresses, Address{addressNumbers.Next(ctx), c.Type, c.Fields})
	}
	profiles.Put(ctx, p)
	return h.revise(ctx, "address", nil)
}

func userErased(ctx *fsm.Context, user store.ID) error {
	if profiles.Has(ctx, user) {
		profiles.Delete(ctx, user)
	}
	return nil
}
