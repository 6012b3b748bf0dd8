package bank

import (
	"slices"

	"coffer/fsm/payment/link"
	"coffer/http/console"
	"coffer/http/rail/banklink"
)

// linkBlocks show the link of a bank account, if it has one. Only operators change a link.
func linkBlocks(v *console.Visit, tenant string) []console.Block {
	const latest = 5
	l, known := link.Of(v.View, tenant)
	if !known {
		return nil
	}
	status := banklink.StatusOf(v.View, v.Console().Personal.In(v.View), &l, latest)
	state := console.Text("The link to the bank is %v.", status.State)
	if status.NextCutoff != "" {
		state += console.Text(" Its next cut-off is %v.", banklink.NextCutoff(&l).Format("2006-01-02 15:04 MST"))
	}
	blocks := []console.Block{console.Paragraph(state)}
	for _, alarm := range l.Alarms(v.View) {
		blocks = append(blocks, console.Notice{Tone: console.Failed, Title: "An operator has to act", Text: console.Plain(alarm.Reason)})
	}
	batches := console.Table{
		Columns: []console.Column{console.Main("Batch"), console.Numeric("Payouts"), console.Free("Status"), console.Free("Note")},
		Empty:   "The link has sent no batch.",
	}
	for _, b := range slices.Backward(status.Batches) {
		batches.Add(console.Mono(b.MessageID), console.Number(b.Payouts), string(b.Status), b.Reason)
	}
	files := console.Table{
		Columns: []console.Column{console.Main("File"), console.Free("Status"), console.Free("Note")},
		Empty:   "The link has fetched no file.",
	}
	for _, f := range slices.Backward(status.Files) {
		files.Add(console.Mono(f.Name), string(f.Status), f.Reason)
	}
	return append(blocks, batches, files)
}
