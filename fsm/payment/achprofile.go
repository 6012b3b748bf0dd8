package payment

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/money"
	"coffer/store"
)

// ACHProfile holds the details by which a US bank identifies the sender of NACHA files.
type ACHProfile struct {
	Routing     string `cbor:"1,keyasint,omitempty"` // the routing number of the sender's bank
	CompanyID   string `cbor:"2,keyasint,omitempty"`
	Origin      string `cbor:"3,keyasint,omitempty"` // the immediate origin in the header of a file
	Description string `cbor:"4,keyasint,omitempty"` // the entry description, which payees see on their statements
	Balanced    bool   `cbor:"5,keyasint,omitempty"` // each inner batch has a debit of the sender's account
}

// Originator is a tenant as a sender of NACHA files.
type Originator struct {
	Tenant    string     `cbor:"1,keyasint"`
	Profile   ACHProfile `cbor:"2,keyasint,omitempty"`
	LastTrace int64      `cbor:"3,keyasint,omitempty"` // the sequence number in the last trace number that was given out
	Day       Day        `cbor:"4,keyasint,omitempty"` // the day of the last file, in New York
	Files     int64      `cbor:"5,keyasint,omitempty"` // how many files were created on Day
}

var originators = store.NewTable("payment.originators", func(o *Originator) store.Text { return store.Text(o.Tenant) }).Since(5)

// OriginatorOf returns a tenant's Originator, and reports whether the tenant has an ACH profile.
func OriginatorOf(r store.Reader, tenant string) (o Originator, hasProfile bool) {
	o, _ = originators.Get(r, store.Text(tenant))
	o.Tenant = tenant
	return o, o.Profile.Routing != ""
}

// Show returns the ACH profile as the approver of a request sees it.
func (o *Originator) Show() fsm.Object {
	return fsm.Object{Kind: "ACH profile of", ID: o.Tenant, Fields: []fsm.Field{
		{Name: "routing number", Value: o.Profile.Routing},
		{Name: "company id", Value: o.Profile.CompanyID},
		{Name: "immediate origin", Value: o.Profile.Origin},
		{Name: "entry description", Value: o.Profile.Description},
		fsm.Flag("balanced", o.Profile.Balanced),
	}}
}

// ACHSetting is the input of SetACH.
type ACHSetting struct {
	Tenant  string     `cbor:"1,keyasint"`
	Profile ACHProfile `cbor:"2,keyasint"`
}

// ErrACHProfile rejects an invalid ACH profile. Its detail "reason" says what is wrong.
var ErrACHProfile = fsm.Reject(fsm.Invalid, "invalid_ach_profile")

// SetACH replaces the ACH profile of a tenant. Existing batches keep the profile with which they were made, and the sequence
// of trace numbers continues.
var SetACH = fsm.Command[ACHSetting, Originator]{
	Name: "payment.set_ach/1", Since: 5, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrACHProfile},
	Words: fsm.Words{
		RequestTitle: "ACH profile",
		Act:          "set the ACH profile of {Tenant}",
		Warning:      "The company id tells the bank which account to debit for a file.",
		Group:        "money",
	},
	Guard: fsm.Guard[ACHSetting]{Operators: fsm.Always[ACHSetting]},
}

func setACH(ctx *fsm.Context, c ACHSetting) (Originator, error) {
	if ctx.Actor.Kind != fsm.Operator {
		return Originator{}, fsm.ErrNotPermitted
	}
	if fault := c.fault(ctx); fault != "" {
		return Originator{}, ErrACHProfile.With(fsm.Text("reason", fault))
	}
	o, _ := OriginatorOf(ctx, c.Tenant)
	o.Profile = c.Profile
	originators.Put(ctx, o)
	return o, nil
}

// MaxACHAccount is how many characters an account number has at most in a NACHA file.
const MaxACHAccount = 17

var (
	companyIDForm   = regexp.MustCompile(`^[A-Z0-9]{1,10}$`)
	originForm      = regexp.MustCompile(`^[A-Z0-9]{9,10}$`)
	descriptionForm = regexp.MustCompile(`^[A-Z0-9][A-Z0-9 .-]{0,9}$`)
)

func isZeros(text string) bool { return strings.Trim(text, "0 ") == "" }

// fault describes what is wrong with the setting, or returns "" if it is valid.
func (c *ACHSetting) fault(r store.Reader) string {
	tenants := BankTenants(r)
	account, _ := BankOf(r, c.Tenant) // The first case below handles a tenant without a bank account.
	_, isIBAN := money.ParseIBAN(account.Number)
	bic, isBIC := money.ReadBIC(account.BIC)
	switch p := &c.Profile; {
	case !slices.Contains(tenants, c.Tenant):
		return "the tenant has no bank account yet"
	case isIBAN, isBIC && bic[4:6] != "US":
		return "the tenant's bank account is not in the US"
	case !money.IsRoutingNumber(p.Routing):
		return "--routing must be nine digits with a fitting check digit"
	case !companyIDForm.MatchString(p.CompanyID) || isZeros(p.CompanyID):
		return "--company-id must be up to ten capital letters and digits, and not only zeros"
	case !originForm.MatchString(p.Origin) || isZeros(p.Origin):
		return "--origin, which is the company id by default, must be nine or ten capital letters and digits, and not only zeros"
	case !descriptionForm.MatchString(p.Description) || isZeros(p.Description):
		return "--description must be up to ten capital letters, digits, spaces, dots and hyphens"
	case p.Balanced && len(account.Number) > MaxACHAccount:
		return fmt.Sprintf("--balanced needs a bank account whose number has at most %d characters", MaxACHAccount)
	}
	for _, tenant := range tenants {
		other, _ := OriginatorOf(r, tenant)
		if tenant != c.Tenant && other.Profile.Routing == c.Profile.Routing && other.Profile.CompanyID == c.Profile.CompanyID {
			return "this company id at this bank is that of " + tenant
		}
	}
	return ""
}
