package staff

import (
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/wallet"
	"coffer/http/console"
	"coffer/store"
)

// concernedBy lists the customers who may neither ask for an act nor approve it. It reads no archived
// history, so it does not know the parties to an archived payment: the card of its refund does.
func concernedBy(v *console.Visit, act approval.Act) []store.ID {
	ownerOf := func(id store.ID) []store.ID {
		p, _ := payment.Get(v.View, identity.AEVION, id)
		return []store.ID{p.Owner}
	}
	switch act.Command {
	case payment.SettlePayout.Name:
		return ownerOf(approval.InputOf(act, payment.SettlePayout).ID)
	case payment.ConfirmCheckout.Name:
		return ownerOf(approval.InputOf(act, payment.ConfirmCheckout).ID)
	case payment.EndUnmatched.Name:
		u, _ := payment.GetUnmatched(v.View, identity.AEVION, approval.InputOf(act, payment.EndUnmatched).ID)
		return ownerOf(u.Payment)
	case donation.DisburseCampaign.Name:
		k, _ := donation.Find(v.View, v.Actor(), approval.InputOf(act, donation.DisburseCampaign).ID)
		return []store.ID{k.Organizer}
	case donation.RefundDonation.Name:
		d, k, _ := donation.Receipt(v.View, v.Actor(), approval.InputOf(act, donation.RefundDonation).ID)
		return []store.ID{d.Donor, k.Organizer}
	case wallet.IssueRefunds.Name:
		return refundParties(v, approval.InputOf(act, wallet.IssueRefunds))
	}
	return nil
}

// refundParties is empty for a list, whose approval goes through without the rows that are refused.
func refundParties(v *console.Visit, in wallet.RefundOrders) []store.ID {
	if in.Each || ledger.ArchivedAt(v.View, ledger.HeightOf(in.Rows[0].Transaction)) {
		return nil
	}
	r, _ := refundOf(v, in.Rows[0])
	return r.parties()
}
