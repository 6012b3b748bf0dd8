package modules_test

import (
	"testing"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

// noPayments are the commands that take money from a customer of AEVION without being a payment of theirs, and why.
var noPayments = map[string]string{
	"card.refund":            "it gives back what the merchant was paid",
	"donation.refund":        "it gives back what was donated",
	"link.make_batch":        "the payout met the limits when it was ordered",
	"payment.approve_payout": "the payout met the limits when it was ordered",
	"payment.clear_line":     "the bank has debited the account",
	"payment.export":         "the payout met the limits when it was ordered",
	"payment.import":         "the bank has paid",
	"payment.pay_unclaimed":  "two administrators pay out all the money of a customer who has left",
	"payment.record_lines":   "a statement has the debit or the recall",
	"payment.settle_payout":  "the payout met the limits when it was ordered",
	"payment.take_back":      "the provider has taken the money back",
	"unclaimed.give_back":    "staff give unclaimed money back to those who have paid it",
	"unclaimed.pay":          "staff pay out all the money of a customer who has left",
	"wallet.issue_refunds":   "it gives back what was paid",
	"wallet.refund_charge":   "it gives back what the merchant was paid",
}

// Each entry of the histories that takes money from a customer of AEVION is tried again with a limit of zero. So a new
// command fails here until it obeys the limits, or noPayments says why it need not.
func TestEveryPaymentOfACustomerOfAEVIONMeetsTheLimitsBeforeKYC(t *testing.T) {
	tried := map[string]bool{}
	for _, try := range allTakings(t) {
		if try.from.Kind != screening.Customer || try.from.Tenant != identity.AEVION || tried[try.command] {
			continue
		}
		tried[try.command] = true
		if noPayments[try.command] != "" {
			continue
		}
		t.Run(try.command, func(t *testing.T) {
			if isTaken, isCounted := try.withMaxTransfer(t, "100000000"); !isTaken || !isCounted {
				t.Errorf("within the limits, it takes money: %v, and counts that for the month: %v", isTaken, isCounted)
			}
			if isTaken, _ := try.withMaxTransfer(t, "0"); isTaken {
				t.Error("it takes money although QPAYNET_MAX_TRANSFER is 0")
			}
		})
	}
	for _, command := range []string{"card.charge", "donation.donate", "wallet.transfer"} {
		if !tried[command] {
			t.Errorf("no history has %s", command)
		}
	}
	for command := range noPayments {
		if !tried[command] {
			t.Errorf("%s takes no money from such a customer: take it off the list", command)
		}
	}
}

// withMaxTransfer reports whether the request takes money under a limit, and whether that counts for the monthly sum
// which QPAYNET_KYC_THRESHOLD bounds.
func (try *taking) withMaxTransfer(t *testing.T, limit string) (isTaken, isCounted bool) {
	b := replayed(t, try.history)
	for range 2 * len(try.history) {
		b.Caller() // These request ids are those of the history.
	}
	b.Clock = try.at
	bank.By(b, bank.Root, settings.UpdateSettings, settings.Update{By: "operator", Changes: []settings.Change{{Name: settings.MaxTransfer.Name, Text: limit}}})
	month, _ := limits.MonthOf(try.at)
	outgoing := func() (sum int64) {
		b.Read(func(v *store.View) { sum = limits.VolumeOf(v, try.from.ID, month).Outgoing })
		return sum
	}
	stakes, sum := stakesOf(b), outgoing()
	b.Apply(try.request)
	return stakesOf(b).losers(stakes)[try.from], outgoing() > sum
}
