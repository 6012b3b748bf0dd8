package staff

import (
	"iter"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/product/aevion/mask"
	"coffer/http/console"
	"coffer/store"
)

// FraudPage lists the card charges that their owners have reported.
func FraudPage() console.Page {
	return console.Page{Path: "/fraud", Title: "Fraud reports", Menu: console.People, Roles: payAdmins, Show: showFraudReports}
}

func showFraudReports(v *console.Visit) (console.Content, error) {
	reports, older := console.Paged(v, func(after store.Cursor) iter.Seq2[store.Cursor, mask.Report] { return mask.Reports(v.View, after) })
	table := console.Table{Empty: "Nobody has reported a charge.", Older: older, Columns: []console.Column{
		console.State("Reported"), console.Main("Owner"), console.Free("Merchant"), console.Free("Charge"), console.Free("Risk score"), console.Amounts("Amount"),
	}}
	for _, r := range reports {
		c, _ := mask.GetCharge(v.View, r.Charge)
		table.Add(v.Time(r.At), v.Person(identity.AEVION, c.Owner), v.Person(identity.AEVION, c.By),
			reportedCharge(v, &c, &r), riskScore(&c), console.Amount(c.Amount, c.Currency))
		if r.Stands() && v.Holds(identity.MoneyAdmin) && !v.Concerned(c.Owner) && !v.Concerned(c.By) {
			table.Offer(dismissal(v, &c))
		}
	}
	return console.Content{
		Headline: "Fraud reports", Blocks: []console.Block{table},
		Lead: "Virtual card charges that the card’s owner has reported as fraud, newest first. A report does not refund the charge. To refund it, open its payment.",
	}, nil
}

func reportedCharge(v *console.Visit, c *mask.Charge, r *mask.Report) console.HTML {
	charge := console.Text("%v %v", console.Words(c.Status()), v.When(c.At))
	if c.Transaction != "" {
		charge = entryOf(c.Transaction, charge)
	}
	if r.Stands() {
		return charge
	}
	return console.Text("%v<small>Dismissed %v: %v</small>", charge, v.When(r.DismissedAt), v.People.Text(r.Reason))
}

func riskScore(c *mask.Charge) console.HTML {
	reasons := c.Fired
	if c.Verdict != nil {
		reasons = c.Verdict.Reasons()
	}
	return console.Text("%v<small>%v</small>", c.Risk, strings.ReplaceAll(strings.Join(reasons, ", "), "_", " "))
}

func dismissal(v *console.Visit, c *mask.Charge) console.Ask {
	return console.Ask{
		Open: "Dismiss…", Fields: trailReason, Button: "Dismiss the report", Done: "<b>Dismissed the report.</b>", Refused: "Not dismissed",
		Question: console.Text("The charge of %v %v will count as legitimate again, both in the merchant’s record and for training the risk model.", console.Sum(c.Amount, c.Currency), v.When(c.At)),
		Request:  console.Post("/api/qmaskcard/charges/"+string(c.ID)+"/report/dismiss", nil),
	}
}
