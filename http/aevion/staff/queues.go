// Package staff is what the administrators of AEVION see and do in the console.
package staff

import (
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/http/console"
	"coffer/http/console/bank"
	"coffer/store"
)

// Queues are what waits for the administrators of AEVION.
func Queues() []console.Queue {
	return slices.Concat([]console.Queue{
		payoutQueue(), sentQueue(), depositQueue(), submissionQueue(),
		wishQueue(identity.MoneyAdmin), wishQueue(identity.QGoodAdmin), reviewQueue(), deadQueue(),
	}, bank.UnclaimedQueues(identity.AEVION, offerForUnclaimed), bank.LineQueues(identity.AEVION, offerForLine))
}

var payAdmins = []string{identity.MoneyAdmin}

// decision is a request of an administrator of QPayNet about one object.
func decision(objects string, id store.ID, verb string, body map[string]any) console.Request {
	return console.Post("/api/qpaynet/admin/"+objects+"/"+string(id)+"/"+verb, body)
}

// rejection asks for a reason. The hint says who reads it, and what happens.
func rejection(noun, hint string, r console.Request) console.Ask {
	return console.Ask{
		Open: "Reject…", Fields: []console.Field{{Name: "reason", Label: "Reason", Hint: hint}}, Button: "Reject " + noun,
		Request: r, Done: console.Text("<b>Rejected the %v.</b>", noun), Refused: "Not rejected",
	}
}

// whenItCounts ends the question of an act that may need two people.
func whenItCounts(v *console.Visit) string {
	if settings.FourEyes.Of(v.View) {
		return "A second administrator must approve this."
	}
	return "This takes effect immediately."
}

// entryOf leads to the entry of a transaction.
func entryOf(transaction string, words any) console.HTML {
	return console.Link(console.Path("ledger", ledger.HeightOf(transaction)), words)
}
