package auth

import (
	"coffer/fsm/product/virtuoz/member"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// User is an account as the API shows it.
type User struct {
	ID        store.ID      `json:"user_id"`
	Email     *string       `json:"email" doc:"Null once the account is closed, like the name"`
	Verified  bool          `json:"email_verified"`
	Name      *string       `json:"display_name"`
	Role      string        `json:"role" validate:"oneof=customer support editor compliance operator auditor admin"`
	Status    member.Status `json:"status" validate:"oneof=active suspended closed erased"`
	Locale    string        `json:"locale"`
	KYC       kycSummary    `json:"kyc"`
	MFA       bool          `json:"mfa_enabled"`
	CreatedAt api.Time      `json:"created_at"`
}

type kycSummary struct {
	Status    string    `json:"status" validate:"oneof=none pending approved rejected info_requested expired"`
	Note      *string   `json:"note"`
	ExpiresAt *api.Time `json:"expires_at"`
}

// ShowUser shows the result of a command or of Member.At. Text decrypts.
func ShowUser(m member.Member, text func(string) string) User {
	return User{
		ID: m.User.ID, Email: wire.Text(text(m.User.Address)), Verified: m.User.VerifiedAt != 0, Name: wire.Text(text(m.User.Name)),
		Role: m.Role, Status: m.Status, Locale: m.Locale, MFA: m.MFA, CreatedAt: api.Time(m.User.CreatedAt),
		KYC: kycSummary{Status: m.KYC.Status.Word(), Note: wire.Text(text(m.KYC.Note)), ExpiresAt: wire.Time(m.KYC.Until)},
	}
}

// address is the e-mail of the acting user.
func (a *area) address(c *api.Call) (address string, err error) {
	err = c.Read(func(v *store.View) error {
		address = a.Personal.In(v).Text(member.Acting(v, c.Actor()).User.Address)
		return nil
	})
	return address, err
}
