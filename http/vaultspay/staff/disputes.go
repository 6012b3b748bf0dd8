package staff

import (
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/http/console"
)

func showDisputes(v *console.Visit, a app) (console.Content, error) {
	list := clearing.Disputes.In(a.tenant)
	numbers, older := newest(v, list)
	table := console.Table{Empty: "There are no disputes. A cardholder can dispute a cleared card payment for 120 days.", Older: older, Columns: []console.Column{
		console.Main("Holder"), console.Free("Card"), console.Free("Claim"), console.Free("State"), console.State("Opened"), console.Amounts("Amount"),
	}}
	for _, n := range numbers {
		d, _ := clearing.DisputeOf(v.View, a.tenant, n)
		table.Add(v.Person(a.tenant, d.User), console.Text("%v <small>Payment %v</small>", a.cardLink(v, d.Card), d.Payment),
			console.Text("%v <small>%v</small>", a.link(console.Words(d.Reason), "disputes", n), v.People.Text(d.Description)),
			console.Text("%v <small>%v</small>", console.Words(d.Status), v.People.Text(d.Remarks)),
			v.Time(d.CreatedAt), console.Amount(d.Amount, d.Currency))
	}
	return console.Content{
		Headline: a.Name + " has " + console.Count(list.Len(v.View), "dispute", "disputes"),
		Lead:     "The newest first. “Credited” means that the cardholder has been refunded provisionally, until the dispute is won or lost.", Blocks: []console.Block{table},
	}, nil
}
