package wire

import (
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

// Profile is what a partner says of a user beside the address. State holds it encrypted.
type Profile struct {
	UserType    string  `json:"userType"`
	CountryCode string  `json:"countryCode"`
	Phone       *string `json:"phone"`
	Language    *string `json:"preferredLanguage"`
}

// UserSummary is a user as the answer to a registration shows it.
type UserSummary struct {
	ID        store.ID        `json:"id"`
	Email     string          `json:"email"`
	Status    identity.Status `json:"status" validate:"oneof=pending active suspended banned"`
	CreatedAt api.Time        `json:"createdAt"`
}

// UserView is a user with all that is known.
type UserView struct {
	UserSummary
	Profile
	KYCStatus string   `json:"kycStatus" validate:"oneof=none created manual_review approved failed"`
	UpdatedAt api.Time `json:"updatedAt"`
}

// KYCWords are the contract's for the states of an identity check.
var KYCWords = map[kyc.Status]string{
	kyc.None: "none", kyc.Created: "created", kyc.Pending: "manual_review", kyc.Verified: "approved", kyc.Rejected: "failed",
}

// OneUser is the data of answers about one.
type OneUser struct {
	User UserView `json:"user"`
}

// UserOf shows a user.
func UserOf(v *store.View, people *personal.Reader, u identity.User) UserView {
	return UserView{
		UserSummary: UserSummary{u.ID, people.Text(u.Address), u.Status, api.Time(u.CreatedAt)},
		Profile:     personal.Value[Profile](people, u.Profile), KYCStatus: KYCWords[kyc.StatusOf(v, u.Tenant, u.ID)], UpdatedAt: api.Time(u.UpdatedAt),
	}
}

// Pages is how many pages so many rows fill.
func Pages(total, limit int64) int64 { return (total + limit - 1) / limit }
