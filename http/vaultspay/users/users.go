package users

import (
	"cmp"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/phone"
	"coffer/http/vaultspay/person"
	"coffer/http/vaultspay/wire"
)

func (a *area) userRoutes() []api.Route {
	return []api.Route{
		api.Post("/users", a.register, api.Spec{
			Summary: "Create a user", Description: "With email, or countryCode and phone, or all three. " +
				"A phone number belongs to one user of an app.",
			Scope: wire.Issuing, Rejections: holder.Register.Rejects, Unknown: api.IgnoreUnknown,
		}),
		api.Get("/users", a.users, api.Spec{Summary: "List users", Description: "The app's own user is their parent, and not among them", Scope: wire.Read}),
		api.Get("/users/{id}", a.user, api.Spec{Summary: "Read a user", Scope: wire.Read, Rejections: fsm.Rejections{holder.ErrNoHolder}}),
		api.Patch("/users/{id}", a.update, api.Spec{
			Summary: "Change status or contacts of a user", Scope: wire.Issuing, Rejections: holder.Update.Rejects, Unknown: api.IgnoreUnknown,
		}),
		api.Delete("/users/{id}", a.remove, api.Spec{
			Summary: "Forget a user's personal data", Description: "Not while a card, an account or a dispute is open. Money rows stay",
			Scope: wire.Issuing, Rejections: holder.Delete.Rejects, Unknown: api.IgnoreUnknown,
		}),
	}
}

const userType = "USER"

type userSummary struct {
	ID          uint64        `json:"id"`
	ParentID    *uint64       `json:"parentId"`
	SessionID   *string       `json:"sessionId" doc:"Always null"`
	UserType    string        `json:"userType"`
	FirstName   string        `json:"firstName"`
	LastName    string        `json:"lastName"`
	FullName    string        `json:"fullName"`
	Email       *string       `json:"email"`
	Username    string        `json:"username"`
	CountryCode *string       `json:"countryCode"`
	Phone       *string       `json:"phone"`
	PhoneNumber *string       `json:"phoneNumber" doc:"countryCode and phone"`
	Status      holder.Status `json:"status"`
}

type userView struct {
	userSummary
	Parent *userSummary `json:"parent" doc:"The app's own user"`
}

func summaryOf(people person.Texts, h holder.Holder) userSummary {
	p := person.Registered(people, h)
	s := userSummary{
		ID: p.ID, UserType: userType, FirstName: p.FirstName, LastName: p.LastName, FullName: p.FullName(), Email: p.Email,
		Username: "user" + strconv.FormatUint(p.ID, 10), CountryCode: p.CountryCode, Phone: p.Phone, Status: h.Status,
	}
	if p.Phone != nil {
		s.PhoneNumber = new(*p.CountryCode + *p.Phone)
	}
	return s
}

// parent is an app's own user.
func (r reader) parent(tenant string) userSummary {
	own, _ := holder.Own(r.view, tenant)
	s, name := summaryOf(r.people, own), person.Of(r.view, r.people, own).FullName()
	s.FirstName, s.FullName = name, name
	return s
}

func userOf(people person.Texts, h holder.Holder, parent userSummary) userView {
	u := userView{userSummary: summaryOf(people, h)}
	if h.Own {
		u.FirstName, u.FullName = parent.FirstName, parent.FullName
	} else {
		u.ParentID, u.Parent = &parent.ID, &parent
	}
	return u
}

type registerRequest struct {
	FirstName string        `json:"firstName" mod:"trim" validate:"required,max=120"`
	LastName  string        `json:"lastName" mod:"trim" validate:"required,max=120"`
	Status    holder.Status `json:"status" validate:"required,oneof=ACTIVE PENDING BLOCK"`
	contacts
}

func (a *area) register(c *api.Call, in registerRequest) (userView, error) {
	if in.contacts == (contacts{}) {
		return userView{}, api.Invalid("email", "is required unless countryCode and phone are sent")
	}
	var parent userSummary
	if err := a.read(c, func(r reader) error { parent = r.parent(c.Actor().Tenant); return nil }); err != nil {
		return userView{}, err
	}
	key, wrapped, err := a.Personal.Draw(c)
	if err != nil {
		return userView{}, err
	}
	email, phone, err := a.seal(c, key, 0, in.contacts)
	if err != nil {
		return userView{}, err
	}
	sent := holder.Registration{
		Status: in.Status, FirstName: key.Seal(in.FirstName), LastName: key.Seal(in.LastName), FullName: key.Seal(in.FirstName + " " + in.LastName),
		Email: email, Phone: phone, Key: wrapped,
	}
	h, err := holder.Register.Submit(c, a.Proposer, sent)
	h.FirstName, h.LastName, h.Email, h.Phone = sent.FirstName, sent.LastName, email, phone // a replay has them under the first key
	return userOf(person.Under{Key: key}, h, parent), err
}

type usersRequest struct {
	Email  string        `query:"email" mod:"mail" validate:"omitempty,mail" doc:"A whole address"`
	Phone  string        `query:"phone" validate:"omitempty,number,max=14" doc:"Without its countryCode"`
	Status holder.Status `query:"status" validate:"omitempty,oneof=ACTIVE PENDING BLOCK"`
	wire.Paging
}

func (a *area) users(c *api.Call, in usersRequest) (out wire.List[userView], err error) {
	tenant, filter := c.Actor().Tenant, holder.Filter{Status: in.Status}
	if filter.Email, err = a.hash(c, personal.Mail, in.Email); err != nil {
		return out, err
	}
	candidates, err := a.hashes(c, localPhone, phone.Candidates(in.Phone))
	if err != nil {
		return out, err
	}
	err = a.read(c, func(r reader) error {
		parent, list := r.parent(tenant), holder.List(r.view, tenant, filter)
		if in.Phone != "" {
			list = r.reachedAt(tenant, filter, in.Phone, candidates)
		}
		out = page(c, r.view, in.Paging, func(number uint64) userView {
			h, _ := holder.Get(r.view, tenant, number)
			return userOf(r.people, h, parent)
		}, list)
		return nil
	})
	return out, err
}

func (a *area) user(c *api.Call, in wire.ByID) (out userView, err error) {
	_, err = a.find(c, uint64(in.ID), func(r reader, h holder.Holder) { out = userOf(r.people, h, r.parent(h.Tenant)) })
	return out, err
}

type updateRequest struct {
	wire.ByID
	Status holder.Status `json:"status,omitempty" validate:"omitempty,oneof=ACTIVE PENDING BLOCK"`
	contacts
}

// AcceptsUnknown lets nothing stand in the way of blocking the user.
func (in *updateRequest) AcceptsUnknown([]string) bool { return in.Status == holder.Blocked }

func (a *area) update(c *api.Call, in updateRequest) (userView, error) {
	var parent userSummary
	key, err := a.find(c, uint64(in.ID), func(r reader, h holder.Holder) {
		parent = r.parent(h.Tenant)
		if code, phone, _ := strings.Cut(r.people.Text(h.Phone.Sealed), " "); in.CountryCode+in.Phone != "" {
			in.CountryCode, in.Phone = cmp.Or(in.CountryCode, digits(code)), cmp.Or(in.Phone, digits(phone))
		}
	})
	if err != nil {
		return userView{}, err
	}
	email, phone, err := a.seal(c, key, uint64(in.ID), in.contacts)
	if err != nil {
		return userView{}, err
	}
	h, err := holder.Update.Submit(c, a.Proposer, holder.Change{Holder: uint64(in.ID), Status: in.Status, Email: email, Phone: phone})
	return userOf(person.Under{Key: key}, h, parent), err
}

func (a *area) remove(c *api.Call, in wire.ByID) (wire.Deleted, error) {
	_, err := holder.Delete.Submit(c, a.Proposer, holder.Deletion{Holder: uint64(in.ID)})
	return wire.Deleted{ID: uint64(in.ID), Deleted: true}, err
}
