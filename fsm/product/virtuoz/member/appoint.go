package member

import (
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/settings"
	"coffer/store"
)

// Nomination is a staff role that waits for a second administrator. A change of the
// member's role, status or second factor by staff ends it.
type Nomination struct {
	User  store.ID   `cbor:"1,keyasint"`
	Role  string     `cbor:"2,keyasint"`
	Asker store.ID   `cbor:"3,keyasint"`
	At    store.Time `cbor:"4,keyasint"`
}

var nominations = store.NewTable("member.nominations", func(n *Nomination) store.ID { return n.User })

// NominationOf returns the role that waits for a member, while its asker may still ask.
func NominationOf(r store.Reader, user store.ID) (Nomination, bool) {
	n, ok := nominations.Get(r, user)
	if !ok || !rbac.ManageUsers.HeldBy(r, n.Asker) {
		return Nomination{}, false
	}
	return n, true
}

// Nominations visits all that are stored; NominationOf says whether one still counts.
func Nominations(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, Nomination] {
	return nominations.Scan(r, store.All{}, after)
}

// Approvals are those that the nomination waits for: one, besides its asker.
func (n Nomination) Approvals() approval.Count {
	if n.Role == "" {
		return approval.Count{}
	}
	return approval.Count{Call: n.Role, Required: 1}
}

// Appointment is the input of Appoint.
type Appointment struct {
	Order Order  `cbor:"1,keyasint"`
	Role  string `cbor:"2,keyasint"`
}

// Appointed is a member after Appoint: unchanged, while approvals are awaited.
type Appointed struct {
	Member    Member         `cbor:"1,keyasint"`
	Approvals approval.Count `cbor:"2,keyasint"`
}

// Appoint gives a member a role and ends their sessions. A staff role waits until a second
// administrator has sent the same call, see needsSecondAdmin.
var Appoint = fsm.Command[Appointment, Appointed]{
	Name: "member.appoint/1", Rejects: orderRejections.And(identity.ErrSecondPerson),
	Words: fsm.Words{Title: "New role", Act: "give {user:Order.User} the role {Role}", Group: "access"},
}

func appoint(ctx *fsm.Context, c Appointment) (Appointed, error) {
	m, err := c.Order.subject(ctx, rbac.ManageUsers)
	if err != nil {
		return Appointed{}, err
	}
	if !slices.Contains(rbac.Roles, c.Role) {
		return Appointed{}, m.refuse("there is no such role")
	}
	if err := MayTake(ctx, m, c.Role); err != nil {
		return Appointed{}, err
	}
	if c.Role != rbac.Customer && c.Role != m.Role && needsSecondAdmin(ctx, m.User.ID) {
		if count, err := c.second(ctx); err != nil || count.Waits() {
			return Appointed{current(ctx, m.User.ID), count}, err
		}
	}
	c.Order.conclude(ctx, "role.set", fsm.Text("role", c.Role))
	if c.Role != rbac.Admin {
		oust(ctx, m)
	}
	m, err = SetRole(ctx, m, c.Role)
	return Appointed{Member: m}, err
}

// second agrees to the nomination for this role, or makes one in the place of any other.
func (c *Appointment) second(ctx *fsm.Context) (count approval.Count, err error) {
	n, _ := NominationOf(ctx, c.Order.User)
	if n.Role == c.Role {
		_, err = count.Agree(ctx, approval.Call{What: n.Role, Required: 1, Askers: []store.ID{n.Asker}})
		return count, err
	}
	n = Nomination{User: c.Order.User, Role: c.Role, Asker: store.ID(ctx.Actor.ID), At: ctx.Now}
	nominations.Put(ctx, n)
	c.Order.audit(ctx, "role.nominate", fsm.Text("role", c.Role))
	return n.Approvals(), nil
}

// needsSecondAdmin reports whether the actor may not give a staff role alone. In development mode, the only
// administrator may. Otherwise an operator grants the roles until there are two administrators.
func needsSecondAdmin(ctx *fsm.Context, concerned store.ID) bool {
	alwaysTakesTwo := settings.InProduction(ctx) && !legacyOnlyAdminAppointsAlone(ctx)
	return alwaysTakesTwo || hasOusted(ctx) || hasSecondAdmin(ctx, concerned)
}

// hasSecondAdmin tells that an active administrator is neither the actor nor the member concerned.
func hasSecondAdmin(ctx *fsm.Context, concerned store.ID) bool {
	other := func(m Member) bool {
		return m.Role == rbac.Admin && m.Status == Active && m.User.ID != concerned && m.User.ID != store.ID(ctx.Actor.ID)
	}
	for _, m := range WithRole(ctx, rbac.Admin, nil) {
		if other(m) {
			return true
		}
	}
	return slices.ContainsFunc(settings.VirtuOZAdmins.Of(ctx), func(hash string) bool { // listed since their last login
		m, _ := ByEmail(ctx, hash)
		return other(m)
	})
}

// oust keeps who puts an administrator out from giving roles alone for a day, in which that
// one reads their mail. Else one person could appoint all the eyes that money needs.
func oust(ctx *fsm.Context, m Member) {
	if m.Role == rbac.Admin && m.Status == Active {
		a, _ := accounts.Get(ctx, store.ID(ctx.Actor.ID))
		a.AloneFrom = ctx.Now.Add(store.Day)
		accounts.Put(ctx, a)
	}
}

func hasOusted(ctx *fsm.Context) bool {
	a, _ := accounts.Get(ctx, store.ID(ctx.Actor.ID))
	return ctx.Now < a.AloneFrom
}
