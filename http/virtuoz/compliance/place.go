package compliance

import (
	"cmp"
	"unicode/utf8"

	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/http/api/personal"
	"coffer/http/service/screening/match"
	"coffer/store"
)

// maxTown is the longest town of IVMS101, in characters.
const maxTown = 35

// placeCustomer gives an originator who is our customer the town and the country without which IVMS101 takes no address.
// They come from KYC while that has the record's address. They are not stored, so an officer can still fill both in.
func (p *parties) placeCustomer(v *store.View, people *personal.Reader) {
	if !p.isOutgoing || !p.isOursKnown {
		return
	}
	from := &p.originator
	submission := kyc.Of(v, identity.VirtuOZ, store.ID(from.Account))
	address := people.Text(submission.Address)
	town := cmp.Or(from.Town, match.TownOf(address))
	if address != given(from.Address) || town == "" || utf8.RuneCountInString(town) > maxTown {
		return
	}
	details := personal.Value[struct {
		Country string `json:"country"`
	}](people, submission.Details)
	from.Town = town
	from.Country = cmp.Or(from.Country, details.Country)
}

// PlaceOfOurSide returns the town and the country that an export gives our own side of a transfer. Either may be empty.
func PlaceOfOurSide(v *store.View, people *personal.Reader, t *compliance.Transfer) (town, country string) {
	p := partiesOf(v, people, t)
	p.placeCustomer(v, people)
	return p.ours().Town, p.ours().Country
}
