package qgood

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/donation"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

func (a *Area) donationRoutes() []api.Route {
	return []api.Route{
		api.Post("/campaigns/{id}/donations", a.donate, api.Spec{
			Summary:     "Give to a campaign, without fee",
			Description: "The donation is anonymous unless anonymous is false. A pool may add to it, unless it is the organizer's own.",
			Auth:        api.Bearer, Rate: api.RateMoney, Status: http.StatusCreated, Repeats: true, Rejections: donation.Donate.Rejects, NotFound: donation.ErrNoCampaign,
			IsRepeat: api.RepeatIf(repeatsDonation),
		}),
		api.Get("/campaigns/{id}/donations", a.donations, wire.Private(api.Spec{
			Summary: "Donations to a campaign, newest first", Auth: api.BearerOptional,
			Description: "The campaign's organizer and a qgood-admin can always read this list, as an exception to the following rule.",
			Rejections:  fsm.Rejections{donation.ErrNoCampaign}, NotFound: donation.ErrNoCampaign, Codes: []string{api.CodeInvalidCursor},
		})),
		api.Post("/donations/{id}/refund", a.refund, api.Spec{
			Summary:     "Give a donation back",
			Description: "And to its pool what that has added. Not once the campaign was paid out.", Auth: api.Bearer, Roles: administrators,
			FourEyes: "donation_refunded", Rate: api.RateMoney, Rejections: donation.RefundDonation.Rejects, NotFound: donation.ErrNoDonation,
		}),
		api.Get("/donations/{id}/receipt", a.receipt, api.Spec{
			Summary: "Receipt with chain reference", Description: "For the donor, the organizer and administrators.", Auth: api.Bearer,
			Rejections: fsm.Rejections{donation.ErrNoDonation}, NotFound: donation.ErrNoDonation,
		}),
	}
}

type donateRequest struct {
	campaignRequest
	WalletID store.ID `json:"walletId,omitempty" validate:"omitempty,id" doc:"Your primary one when empty"`
	wire.Amount
	Anonymous  *bool  `json:"anonymous,omitempty" doc:"Only false shows your name"`
	Message    string `json:"message,omitempty" mod:"trim" validate:"max=500" doc:"Everybody can read it"`
	PaymentRef string `json:"paymentRef,omitempty" validate:"max=100" doc:"Your own permanent key of this donation"`
}

// leastGift is the smallest donation, in minor units.
const leastGift = 100

// Check wants an amount that is worth an entry.
func (r *donateRequest) Check() *api.Violation {
	if r.Minor() < leastGift {
		return &api.Violation{Field: "amount", Reason: "must be at least 100"}
	}
	return nil
}

type matchView struct {
	AmountCents ledger.Amount `json:"amountCents"`
	PoolID      store.ID      `json:"poolId"`
}

type donateResponse struct {
	DonationID    store.ID `json:"donationId"`
	CampaignID    store.ID `json:"campaignId"`
	LedgerEntryID string   `json:"ledgerEntryId"`
	TransactionID string   `json:"transactionId"`
	wire.AmountSum
	Currency string     `json:"currency"`
	Match    *matchView `json:"match" doc:"What a pool has added"`
	wire.CampaignTotalSum
	ThankYouURL string   `json:"thankYouUrl"`
	CreatedAt   api.Time `json:"createdAt"`
	Idempotent  bool     `json:"idempotent,omitzero" doc:"Answered from the paymentRef"`
}

// StatusCode is that of something new, unless the paymentRef has answered.
func (r donateResponse) StatusCode() int {
	if r.Idempotent {
		return http.StatusOK
	}
	return http.StatusCreated
}

func (a *Area) donate(c *api.Call, in donateRequest) (donateResponse, error) {
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return donateResponse{}, err
	}
	done, err := donation.Donate.Submit(c, a.Proposer, donation.Gift{
		Campaign: in.ID, Wallet: in.WalletID, Amount: ledger.Amount(in.Minor()), Currency: in.Currency(),
		Named: in.Anonymous != nil && !*in.Anonymous, Message: key.Seal(in.Message), Reference: in.PaymentRef, Booking: gifts,
	})
	if err != nil {
		return donateResponse{}, wire.Money(err)
	}
	d := &done.Donation
	out := donateResponse{
		DonationID: d.ID, CampaignID: d.Campaign, LedgerEntryID: d.Entry, TransactionID: d.Transaction,
		AmountSum: wire.AmountSum(wire.In(d.Currency, d.Amount)), Currency: d.Currency,
		CampaignTotalSum: wire.CampaignTotalSum(wire.In(d.Currency, d.Total)),
		ThankYouURL:      a.Link(done.Frontend, "/qgood/"+string(d.Campaign)+"/thanks/"+string(d.ID)), CreatedAt: api.Time(d.CreatedAt), Idempotent: done.Repeated,
	}
	if d.Match > 0 {
		out.Match = &matchView{d.Match, d.Pool}
	}
	return out, nil
}

type donationView struct {
	ID            store.ID      `json:"id"`
	AmountCents   ledger.Amount `json:"amountCents"`
	Currency      string        `json:"currency"`
	DonorName     *string       `json:"donorName" doc:"null for anonymous donors, and for those who have left"`
	Message       string        `json:"message"`
	Anonymous     bool          `json:"anonymous"`
	Status        string        `json:"status" doc:"completed or refunded"`
	ReturnedCents ledger.Amount `json:"returnedCents,omitzero" doc:"Of a completed one: the part that went back because its campaign was given up"`
	LedgerEntryID string        `json:"ledgerEntryId"`
	CreatedAt     api.Time      `json:"createdAt"`
}

// donationOf shows a donation to everybody. Nothing in it leads to the donor's wallet or
// to other donations.
func donationOf(v *store.View, d *donation.Donation, people *personal.Reader) donationView {
	view := donationView{
		ID: d.ID, AmountCents: d.Amount, Currency: d.Currency, Message: people.Text(d.Message), Anonymous: !d.Named,
		Status: statusOf(d), ReturnedCents: d.Returned, LedgerEntryID: d.Entry, CreatedAt: api.Time(d.CreatedAt),
	}
	if d.Named {
		view.DonorName = nameOf(v, d, people)
	}
	return view
}

func statusOf(d *donation.Donation) string {
	if d.RefundedAt != 0 {
		return "refunded"
	}
	return "completed"
}

func nameOf(v *store.View, d *donation.Donation, people *personal.Reader) *string {
	donor, _ := identity.Get(v, d.Tenant, d.Donor)
	return given(people.Text(donor.Name))
}

func donationsOf(v *store.View, page []donation.Donation, people *personal.Reader) []donationView {
	views := make([]donationView, len(page))
	for i := range page {
		views[i] = donationOf(v, &page[i], people)
	}
	return views
}

type donationsRequest struct {
	campaignRequest
	wire.Page
}

type donationsResponse struct {
	Donations []donationView `json:"donations"`
	Total     int64          `json:"total"`
	Next      api.Cursor     `json:"nextCursor,omitzero"`
}

// seesDonations keeps the single donations of a private ledger to the organizer and to staff.
func seesDonations(c *api.Call, v *store.View, to *donation.Campaign) bool {
	return wire.SeesPayments(c, v) || to.Organizer == user(c) || donation.Reviewer(v, c.Actor())
}

func (a *Area) donations(c *api.Call, in donationsRequest) (out donationsResponse, err error) {
	err = c.Read(func(v *store.View) error {
		to, ok := donation.Find(v, c.Actor(), in.ID)
		if !ok {
			return donation.ErrNoCampaign
		}
		if !seesDonations(c, v, &to) {
			return wire.ErrPrivate
		}
		page, next := store.Collect(donation.To(v, to.ID, in.After()), in.Limit)
		out = donationsResponse{donationsOf(v, page, a.Personal.In(v)), to.Donations, api.Cursor(next)}
		return nil
	})
	return out, err
}

// repeatsDonation reports whether the paymentRef has led to an earlier donation.
func repeatsDonation(_ *store.View, _ string, out donateResponse) bool {
	return out.Idempotent
}
