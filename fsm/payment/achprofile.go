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

	// The following are empty unless the bank prescribes them. A file then has Routing as its destination, no destination
	// name, the account holder's name as both other names, and the batch's number as its discretionary data.
	Destination     string `cbor:"6,keyasint,omitempty" since:"6"` // the routing number to which a file is addressed
	DestinationName string `cbor:"7,keyasint,omitempty" since:"6"`
	OriginName      string `cbor:"8,keyasint,omitempty" since:"6"`
	CompanyName     string `cbor:"9,keyasint,omitempty" since:"6"`
	Discretionary   string `cbor:"10,keyasint,omitempty" since:"6"` // the company discretionary data, or BlankACHField
}

// BlankACHField is the discretionary data of a profile whose bank wants that field left blank.
const BlankACHField = " "

// achHeadersVersion is the version from which a profile can have zeros as its origin or its company id.
const achHeadersVersion = 6

// IsNamedIn reports whether a text in capital letters has the company id. An id of zeros names nobody, because banks pad
// any number with zeros.
func (p *ACHProfile) IsNamedIn(text string) bool {
	return !isZeros(p.CompanyID) && strings.Contains(text, p.CompanyID)
}

// namesSameAccount reports whether a bank would debit the same account for the files of two profiles. A bank that wants
// zeros as the company id reads the account from the discretionary data.
func (p *ACHProfile) namesSameAccount(other *ACHProfile) bool {
	if p.Routing != other.Routing || p.CompanyID != other.CompanyID {
		return false
	}
	return !isZeros(p.CompanyID) || p.Discretionary == other.Discretionary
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

// Show returns the ACH profile as the approver of a request sees it. A preview leaves out a field that is empty and stays
// so. Therefore the fields of version 6 do not change the preview of a request that does not use them.
func (o *Originator) Show() fsm.Object {
	discretionary := o.Profile.Discretionary
	if discretionary == BlankACHField {
		discretionary = "left blank"
	}
	return fsm.Object{Kind: "ACH profile of", ID: o.Tenant, Fields: []fsm.Field{
		{Name: "routing number", Value: o.Profile.Routing},
		{Name: "company id", Value: o.Profile.CompanyID},
		{Name: "immediate origin", Value: o.Profile.Origin},
		{Name: "entry description", Value: o.Profile.Description},
		fsm.Flag("balanced", o.Profile.Balanced),
		{Name: "immediate destination", Value: o.Profile.Destination},
		{Name: "destination name", Value: o.Profile.DestinationName},
		{Name: "origin name", Value: o.Profile.OriginName},
		{Name: "company name", Value: o.Profile.CompanyName},
		{Name: "discretionary data", Value: discretionary},
	}}
}

// ACHSetting is the input of SetACH.
type ACHSetting struct {
	Tenant  string     `cbor:"1,keyasint"`
	Profile ACHProfile `cbor:"2,keyasint"`
}

// VersionNeeded implements fsm.Versioned, because version 5 refuses an origin of zeros. A company id of zeros needs
// discretionary data, which declares its own version.
func (c ACHSetting) VersionNeeded() uint32 {
	if originForm.MatchString(c.Profile.Origin) && isZeros(c.Profile.Origin) {
		return achHeadersVersion
	}
	return 0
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
	// headerTextForm is printable ASCII without lower-case letters, and without a space at either end.
	headerTextForm = regexp.MustCompile(`^[!-\x60{-~]([ -\x60{-~]*[!-\x60{-~])?$`)
)

func isZeros(text string) bool { return strings.Trim(text, "0 ") == "" }

// fault describes what is wrong with the setting, or returns "" if it is valid.
func (c *ACHSetting) fault(ctx *fsm.Context) string {
	tenants := BankTenants(ctx)
	account, _ := BankOf(ctx, c.Tenant) // The first case below handles a tenant without a bank account.
	_, isIBAN := money.ParseIBAN(account.Number)
	bic, isBIC := money.ReadBIC(account.BIC)
	headerFault := c.Profile.headerFault()
	if legacyRefusesZerosInHeaders(ctx) {
		headerFault = c.Profile.legacyHeaderFault()
	}
	switch p := &c.Profile; {
	case !slices.Contains(tenants, c.Tenant):
		return "the tenant has no bank account yet"
	case isIBAN, isBIC && bic[4:6] != "US":
		return "the tenant's bank account is not in the US"
	case !money.IsRoutingNumber(p.Routing):
		return "--routing must be nine digits with a fitting check digit"
	case headerFault != "":
		return headerFault
	case !descriptionForm.MatchString(p.Description) || isZeros(p.Description):
		return "--description must be up to ten capital letters, digits, spaces, dots and hyphens"
	case p.Balanced && len(account.Number) > MaxACHAccount:
		return fmt.Sprintf("--balanced needs a bank account whose number has at most %d characters", MaxACHAccount)
	}
	for _, tenant := range tenants {
		other, _ := OriginatorOf(ctx, tenant)
		if tenant == c.Tenant || !c.Profile.namesSameAccount(&other.Profile) {
			continue
		}
		if isZeros(c.Profile.CompanyID) {
			return "--discretionary-data must name this ledger's own account, and this value is already used by " + tenant
		}
		return "this company id at this bank is that of " + tenant
	}
	return ""
}

// headerFault describes what is wrong with the ids and names that the bank prescribes, or returns "" if they are valid. A
// text that is too long is refused and not cut, because the bank compares it with its own record.
func (p *ACHProfile) headerFault() string {
	switch {
	case !companyIDForm.MatchString(p.CompanyID):
		return "--company-id must be up to ten capital letters and digits"
	case isZeros(p.CompanyID) && isZeros(p.Discretionary):
		return "--company-id has only zeros, so the bank needs your account number in --discretionary-data"
	case !originForm.MatchString(p.Origin):
		return "--origin, which is the company id by default, must be nine or ten capital letters and digits"
	case p.Destination != "" && !money.IsRoutingNumber(p.Destination):
		return "--destination must be nine digits with a fitting check digit"
	case !fitsHeader(p.DestinationName, 23):
		return "--destination-name must be up to 23 characters of ASCII"
	case !fitsHeader(p.OriginName, 23):
		return "--origin-name must be up to 23 characters of ASCII"
	case !fitsHeader(p.CompanyName, 16) || p.CompanyName != "" && isZeros(p.CompanyName):
		return "--company-name must be up to 16 characters of ASCII, and not only zeros"
	case !fitsHeader(p.Discretionary, 20) && p.Discretionary != BlankACHField:
		return "--discretionary-data must be up to 20 characters of ASCII"
	}
	return ""
}

// fitsHeader reports whether a text is empty, or fits a field of a NACHA header as it is.
func fitsHeader(text string, longest int) bool {
	return text == "" || len(text) <= longest && headerTextForm.MatchString(text)
}
