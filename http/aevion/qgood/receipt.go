package qgood

import (
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/donation"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

type donationRequest struct {
	ID store.ID `path:"id" validate:"id"`
}

type receiptResponse struct {
	DonationID    store.ID `json:"donationId"`
	CampaignID    store.ID `json:"campaignId"`
	CampaignTitle string   `json:"campaignTitle"`
	wire.AmountSum
	Currency      string               `json:"currency"`
	DonorName     *string              `json:"donorName" doc:"Of anonymous donors only for themselves"`
	Anonymous     bool                 `json:"anonymous"`
	Status        string               `json:"status"`
	IssuedAt      api.Time             `json:"issuedAt"`
	TransactionID string               `json:"transactionId"`
	Ledger        *wire.ChainReference `json:"ledger"`
}

func (a *Area) receipt(c *api.Call, in donationRequest) (out receiptResponse, err error) {
	err = c.Read(func(v *store.View) error {
		d, to, ok := donation.Receipt(v, c.Actor(), in.ID)
		if !ok || ledger.Erased(v, d.Transaction) {
			return donation.ErrNoDonation
		}
		people := a.Personal.In(v)
		people.Auditor = identity.Holds(v, c.Actor(), identity.Auditor)
		m, _ := ledger.Find(v, d.Transaction)
		out = receiptResponse{
			DonationID: d.ID, CampaignID: to.ID, CampaignTitle: people.Text(to.Texts.Title), AmountSum: wire.AmountSum(wire.In(d.Currency, d.Amount)),
			Currency: d.Currency, Anonymous: !d.Named, Status: statusOf(&d), IssuedAt: api.Time(d.CreatedAt), TransactionID: d.Transaction,
			Ledger: wire.ReferenceOf(v, &m),
		}
		if d.Named || d.Donor == user(c) {
			out.DonorName = nameOf(v, &d, people)
		}
		return nil
	})
	return out, err
}

type refundRequest struct {
	donationRequest
	Reason string `json:"reason" mod:"trim" validate:"required,min=5,max=500" doc:"Also for the donor"`
}

type refundResponse struct {
	OK            bool     `json:"ok"`
	DonationID    store.ID `json:"donationId"`
	TransactionID string   `json:"transactionId" doc:"As the donor knows it"`
	LedgerEntryID string   `json:"ledgerEntryId"`
	wire.CampaignTotalSum
}

func (a *Area) refund(c *api.Call, in refundRequest) (refundResponse, error) {
	reason, err := a.about(c, in.Reason, func(v *store.View) store.ID {
		d, _, _ := donation.Receipt(v, c.Actor(), in.ID)
		return d.Donor
	})
	if err != nil {
		return refundResponse{}, err
	}
	done, err := donation.RefundDonation.Submit(c, a.Proposer, donation.Return{ID: in.ID, Reason: reason, Booking: others})
	return refundResponse{
		OK: true, DonationID: done.Donation.ID, TransactionID: done.Transaction, LedgerEntryID: done.Entry,
		CampaignTotalSum: wire.CampaignTotalSum(wire.In(done.Donation.Currency, done.Total)),
	}, wire.Money(err)
}
