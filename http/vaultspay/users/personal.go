package users

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/api"
	"coffer/http/vaultspay/person"
	"coffer/http/vaultspay/wire"
)

// What the first sending of a part may answer, and a later one.
var (
	stating  = fsm.Rejections{holder.ErrNoHolder, holder.ErrStated}
	amending = fsm.Rejections{holder.ErrNoHolder, holder.ErrUnstated}
)

func (a *area) personalRoutes() []api.Route {
	return []api.Route{
		api.Post("/kyc/personal", a.addPersonal, api.Spec{Summary: "Send the personal info of a user", Scope: wire.Issuing, Rejections: stating, Unknown: api.IgnoreUnknown}),
		api.Patch("/kyc/personal", a.amendPersonal, api.Spec{
			Summary: "Change personal info while the record is PENDING", Scope: wire.Issuing, Rejections: amending.And(holder.ErrLocked),
			Unknown: api.IgnoreUnknown,
		}),
	}
}

type ofUser struct {
	UserID wire.ID `json:"userId" validate:"required"`
}

// essentials are required at first.
type essentials struct {
	FirstName   *string  `json:"firstName" mod:"trim" validate:"required,min=1,max=120"`
	LastName    *string  `json:"lastName" mod:"trim" validate:"required,min=1,max=120"`
	Born        *date    `json:"dob" validate:"required" doc:"A date at least 18 years ago"`
	Gender      *string  `json:"gender" validate:"required,oneof=MALE FEMALE OTHER"`
	Nationality *country `json:"nationality" validate:"required"`
	Residence   *country `json:"countryOfResidence" validate:"required"`
}

type someEssentials struct {
	FirstName   *string  `json:"firstName,omitempty" mod:"trim" validate:"min=1,max=120"`
	LastName    *string  `json:"lastName,omitempty" mod:"trim" validate:"min=1,max=120"`
	Born        *date    `json:"dob,omitempty"`
	Gender      *string  `json:"gender,omitempty" validate:"oneof=MALE FEMALE OTHER"`
	Nationality *country `json:"nationality,omitempty"`
	Residence   *country `json:"countryOfResidence,omitempty"`
}

type extras struct {
	NickName      *string  `json:"nickName,omitempty" mod:"trim" validate:"min=1,max=120"`
	MaritalStatus *string  `json:"maritalStatus,omitempty" validate:"oneof=SINGLE MARRIED DIVORCED WIDOWED"`
	BirthCountry  *country `json:"countryOfBirth,omitempty"`
	TIN           *string  `json:"tin,omitempty" mod:"trim" validate:"min=1,max=120"`
	Language      *string  `json:"language,omitempty" mod:"trim" validate:"min=1,max=120"`
}

type personalRequest struct {
	ofUser
	essentials
	extras
}

type personalChange struct {
	ofUser
	someEssentials
	extras
}

type personalView struct {
	UserID uint64 `json:"userId"`
	person.Personal
	Status string `json:"status"`
}

func personalOf(people person.Texts, record holder.Record) personalView {
	return personalView{record.Holder.Number, person.PersonalOf(people, record.Profile), verdict(record.Case.Status)}
}

func (a *area) addPersonal(c *api.Call, in personalRequest) (personalView, error) {
	return a.statePersonal(c, personalChange{in.ofUser, someEssentials(in.essentials), in.extras}, false)
}

func (a *area) amendPersonal(c *api.Call, in personalChange) (personalView, error) {
	return a.statePersonal(c, in, true)
}

const adultYears = 18

func (a *area) statePersonal(c *api.Call, in personalChange, amend bool) (personalView, error) {
	year, month, day := c.Time().UTC().Date()
	if youngest := fmt.Sprintf("%d-%02d-%02d", year-adultYears, month, day); in.Born != nil && *in.Born > date(youngest) {
		return personalView{}, api.Invalid("dob", "must be at least 18 years ago")
	}
	key, err := a.find(c, uint64(in.UserID), nil)
	if err != nil {
		return personalView{}, err
	}
	record, err := holder.StatePersonal.Submit(c, a.Proposer, holder.Statement{
		Holder: uint64(in.UserID), Amend: amend, Fields: append(person.Seal(key, in.someEssentials), person.Seal(key, in.extras)...),
	})
	return personalOf(person.Under{Key: key}, record), err
}
