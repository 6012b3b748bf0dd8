package screener

import (
	"cmp"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/api/personal"
	"coffer/store"
)

// Identity is who a customer is, on whichever API. Any member may be empty.
type Identity struct {
	AccountName string
	LegalName   string // of the latest identity check
	ProfileName string // of the personal data of a card holder
	Birth       string
	Numbers     []string // of the person and their documents; some may be empty
}

// identityDetails has the members in which the APIs keep a date of birth and the number of a document.
type identityDetails struct {
	QashBirth    string `json:"birthDate"`
	VirtuOZBirth string `json:"birth_date"`
	Number       string `json:"number"`
	Document     struct {
		Number string `json:"number"`
	} `json:"document"`
}

// IdentityOf returns what is screened of a customer. It decrypts with open, and lacks what that leaves empty.
func IdentityOf(r store.Reader, open func(stored string) string, u *identity.User) Identity {
	k := kyc.Of(r, u.Tenant, u.ID)
	details := personal.Parse[identityDetails](open(k.Details))
	number := open(k.Number)
	var profile holder.Profile
	if h, holds := holder.OfUser(r, u.ID); holds {
		profile = h.Profile(r)
	}
	stated := func(name string) string { return personal.Parse[string](open(holder.SealedOf(profile.Personal, name))) }
	who := Identity{
		AccountName: open(u.Name),
		LegalName:   open(k.FullName),
		Birth:       cmp.Or(details.QashBirth, details.VirtuOZBirth, stated("dob")),
		Numbers:     []string{cmp.Or(number, details.Document.Number)},
	}
	for _, d := range k.Documents {
		who.Numbers = append(who.Numbers, personal.Parse[identityDetails](open(d.Details)).Number)
	}
	who.ProfileName = strings.TrimSpace(stated("firstName") + " " + stated("lastName"))
	if u.Tenant == identity.AEVION {
		who.Birth = birthOfIIN(number)
	}
	return who
}
