package holder

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/identity"
)

// Rejections of changes to a holder.
var (
	ErrEmailTaken = fsm.Reject(fsm.Conflict, "holder_email_taken")
	ErrPhoneTaken = fsm.Reject(fsm.Conflict, "holder_phone_taken")
	ErrInUse      = fsm.Reject(fsm.Conflict, "holder_in_use")
)

// Add makes the holder that a new app is itself, once. The key is drawn for it.
func Add(ctx *fsm.Context, tenant string, key identity.WrappedKey) Holder {
	u := identity.Add(ctx, tenant, "", key)
	h := Holder{Tenant: tenant, Number: numbers.NextUnused(ctx), User: u.ID, Status: Active, Own: true, CreatedAt: ctx.Now}
	holders.Put(ctx, h)
	return h
}

// Registration is the input of Register. Key has encrypted the rest.
type Registration struct {
	Status    Status              `cbor:"1,keyasint"`
	FirstName string              `cbor:"2,keyasint"`
	LastName  string              `cbor:"3,keyasint"`
	FullName  string              `cbor:"4,keyasint"` // as other domains know a user
	Email     Contact             `cbor:"5,keyasint"`
	Phone     Contact             `cbor:"6,keyasint"`
	Key       identity.WrappedKey `cbor:"7,keyasint"`
}

// Register creates a user of the acting app.
var Register = fsm.Command[Registration, Holder]{
	Name: "holder.register/1", Rejects: fsm.Rejections{identity.ErrInvalidKey, ErrEmailTaken, ErrPhoneTaken},
	Words: fsm.Words{Title: "Registration"},
}

func register(ctx *fsm.Context, c Registration) (Holder, error) {
	if !identity.IsTenant(ctx) {
		return Holder{}, identity.ErrInvalidKey
	}
	u := identity.Add(ctx, ctx.Actor.Tenant, c.FullName, c.Key)
	return save(ctx, Holder{
		Tenant: u.Tenant, Number: numbers.NextUnused(ctx), User: u.ID, Status: c.Status,
		FirstName: c.FirstName, LastName: c.LastName, Email: c.Email, Phone: c.Phone, CreatedAt: ctx.Now,
	})
}

// save stores a holder unless another one has a contact of theirs.
func save(ctx *fsm.Context, h Holder) (Holder, error) {
	if other, taken := byEmail.Get(ctx, keyOf(h.Tenant, h.Email.Hash)); taken && other.Number != h.Number {
		return Holder{}, ErrEmailTaken
	}
	if other, taken := byPhone.Get(ctx, keyOf(h.Tenant, h.Phone.Hash)); taken && other.Number != h.Number {
		return Holder{}, ErrPhoneTaken
	}
	holders.Put(ctx, h)
	return h, nil
}

// Change is the input of Update. What is empty stays.
type Change struct {
	Holder uint64  `cbor:"1,keyasint"`
	Status Status  `cbor:"2,keyasint,omitempty"`
	Email  Contact `cbor:"3,keyasint"`
	Phone  Contact `cbor:"4,keyasint"`
}

// Update changes status or contacts of a holder.
var Update = fsm.Command[Change, Holder]{
	Name: "holder.update/1", Rejects: fsm.Rejections{ErrNoHolder, ErrEmailTaken, ErrPhoneTaken},
	Words: fsm.Words{Title: "Change of a holder"},
}

func update(ctx *fsm.Context, c Change) (Holder, error) {
	h, err := Find(ctx, c.Holder)
	if err != nil {
		return Holder{}, err
	}
	h.Status, h.Email, h.Phone = cmp.Or(c.Status, h.Status), cmp.Or(c.Email, h.Email), cmp.Or(c.Phone, h.Phone)
	identity.Audit(ctx, identity.AuthTrail, h.User, "profile.update", fsm.Text("status", string(h.Status)))
	return save(ctx, h)
}

// Leaving is fired before a holder is deleted. A domain with something open answers ErrInUse.
var Leaving = fsm.NewHook[Holder]("holder.leaving")

// Deletion is the input of Delete.
type Deletion struct {
	Holder uint64 `cbor:"1,keyasint"`
}

// Delete makes a user's data unreadable and frees their contacts. Money rows stay.
var Delete = fsm.Command[Deletion, fsm.Nothing]{
	Name: "holder.delete/1", Rejects: fsm.Rejections{ErrNoHolder, ErrInUse},
	Words: fsm.Words{Title: "Deletion of a holder"},
}

func remove(ctx *fsm.Context, c Deletion) (fsm.Nothing, error) {
	h, err := Find(ctx, c.Holder)
	if err != nil {
		return fsm.Nothing{}, err
	}
	if h.Own {
		return fsm.Nothing{}, ErrInUse
	}
	if err := Leaving.Fire(ctx, h); err != nil {
		return fsm.Nothing{}, err
	}
	holders.Put(ctx, Holder{Tenant: h.Tenant, Number: h.Number, User: h.User, Status: Blocked, CreatedAt: h.CreatedAt, DeletedAt: ctx.Now})
	u, _ := identity.Get(ctx, h.Tenant, h.User)
	return fsm.Nothing{}, identity.Remove(ctx, u)
}
