package console

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Support is what a surface adds to the pages about its customers. Each hook may be nil,
// and offers only acts that the reader may do.
type Support struct {
	Customer func(v *Visit, u *identity.User, page *Content) // adds sections, facts and acts
	Wallet   func(v *Visit, w *wallet.Wallet) []Ask
	Delivery func(v *Visit, d *outbox.Delivery) []Ask

	// For a surface that keeps these facts in rows of its own.
	Profile     func(v *Visit, u *identity.User) Profile
	ByEmail     func(v *Visit, tenant, address string) store.ID // the address is canonical
	WalletState func(v *Visit, w *wallet.Wallet) HTML
	Partners    string // first part of the path of a partner's page; "partners" when empty
}

// Profile is how a customer is named and reached, and how they stand.
type Profile struct {
	Name, Email string
	State       HTML
}

// ProfileOf asks the surface of a user for their profile, if it keeps one of its own.
func (v *Visit) ProfileOf(u *identity.User) Profile {
	if own := v.support(u.Tenant).Profile; own != nil && u.DeletedAt == 0 {
		return own(v, u)
	}
	return Profile{v.People.Text(u.Name), v.People.Text(u.Address), customerState(u)}
}

func (v *Visit) support(tenant string) Support {
	platform := identity.PlatformOf(v.View, tenant)
	for _, part := range v.console.Parts {
		if part.Platform == platform {
			return part.Support
		}
	}
	return Support{}
}

// OfTenant is the address of a list, such as "customers", for one tenant.
func OfTenant(list, tenant string) string {
	return Path(list) + "?" + url.Values{"tenant": {tenant}}.Encode()
}

// PartnersOffered bounds a choice of tenants. Others are reached from their own pages.
const PartnersOffered = 200

// seesCustomers reports whether chooseTenant has anything to offer.
func (v *Visit) seesCustomers() bool {
	return slices.ContainsFunc(v.console.Parts, func(p Part) bool { return v.Sees(p.Platform) })
}

// chooseTenant is the field that offers the tenants whom the reader sees. Its value is the
// one that is asked for, else the first.
func (v *Visit) chooseTenant() (Field, error) {
	var tenants []string
	for _, part := range v.console.Parts {
		if !v.Sees(part.Platform) {
			continue
		}
		partners, _ := store.Collect(identity.Partners(v.View, part.Platform, nil), PartnersOffered)
		if len(partners) == 0 || v.CustomerCount(part.Platform) > 0 {
			tenants = append(tenants, part.Platform)
		}
		for _, p := range partners {
			tenants = append(tenants, string(p.ID))
		}
	}
	f := Field{Name: "tenant", Label: "Platform or partner", Value: cmp.Or(v.Param("tenant"), cmp.Or(tenants...))}
	if !v.Sees(f.Value) {
		return f, ErrNotFound
	}
	if !slices.Contains(tenants, f.Value) {
		tenants = append(tenants, f.Value)
	}
	for _, tenant := range tenants {
		f.Choices = append(f.Choices, Choice{tenant, v.TenantLabel(tenant)})
	}
	return f, nil
}

// TenantLabel is the name of a partner, or the code of a platform in capitals.
func (v *Visit) TenantLabel(tenant string) string {
	if partner, ok := identity.Partner(v.View, identity.PlatformOf(v.View, tenant), store.ID(tenant)); ok {
		return partner.Name
	}
	return strings.ToUpper(tenant)
}

// Choose is a field of a filter. Its value is what the query asks for, else the first choice.
func (v *Visit) Choose(name, label string, choices ...Choice) Field {
	chosen := slices.IndexFunc(choices, func(c Choice) bool { return c.Value == v.Param(name) })
	return Field{Name: name, Label: label, Choices: choices, Value: choices[max(chosen, 0)].Value}
}

// Filter is the form that asks for this page with other choices.
func (v *Visit) Filter(fields ...Field) Form {
	return Form{Path: v.Request.URL.EscapedPath(), Get: true, Fields: fields, Button: "Show"}
}

// PartnerField offers the partners of a platform by name, or asks for an id where they are too many.
func (v *Visit) PartnerField(platform, name string) Field {
	partners, next := store.Collect(identity.Partners(v.View, platform, nil), PageRows)
	if len(next) > 0 {
		return Field{Name: name, Label: "Partner’s id"}
	}
	field := Field{Name: name, Label: "Partner", Choices: []Choice{{Label: "Choose one"}}}
	for _, p := range partners {
		field.Choices = append(field.Choices, Choice{Value: string(p.ID), Label: p.Name})
	}
	return field
}
