package bank

import (
	"slices"

	"coffer/fsm/clerk"
	"coffer/fsm/payment/link"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/bank/banklink"
)

// linkBlocks show the link of a bank account, if it has one. A treasurer can stop it, and decide on its files.
func (f *files) linkBlocks(v *console.Visit, tenant string) []console.Block {
	const latest = 5
	l, known := link.Of(v.View, tenant)
	if !known {
		return nil
	}
	status := banklink.StatusOf(v.View, v.Console().Personal.In(v.View), &l, latest)
	state := console.Text("The bank connection is %v.", status.State)
	if status.NextCutoff != "" {
		state += console.Text(" The next cut-off for sending payouts is %v.", banklink.NextCutoff(&l).Format("2006-01-02 15:04 MST"))
	}
	blocks := []console.Block{console.Paragraph(state)}
	if l.Running(v.View) && tasks.May(v, link.Stop) {
		stop := clerk.TaskOf("", link.Stop, link.Named{Tenant: tenant})
		blocks = append(blocks, console.Acts{tasks.Ask(v, "Stop the bank connection…", stop, tasks.NoteField("Reason", false))})
	}
	for _, alarm := range l.Alarms(v.View) {
		blocks = append(blocks, console.Notice{Tone: console.Failed, Title: "The bank connection needs attention", Text: console.Plain(alarm.Reason)})
	}
	batches := console.Table{
		Columns: []console.Column{console.Main("Batch"), console.Numeric("Payouts"), console.Free("Status"), console.Free("Note")},
		Empty:   "The bank connection has not sent any payout batch yet.",
	}
	for _, b := range slices.Backward(status.Batches) {
		batches.Add(console.Mono(b.MessageID), console.Number(b.Payouts), string(b.Status), b.Reason)
	}
	fetched := console.Table{
		Columns: []console.Column{console.Main("File"), console.Free("Status"), console.Free("Note")},
		Empty:   "The bank connection has not downloaded any file yet.",
	}
	for _, file := range slices.Backward(status.Files) {
		fetched.Add(console.Mono(file.Name), string(file.Status), file.Reason)
	}
	return append(append(blocks, batches, fetched), f.heldFileCards(v, tenant)...)
}

// heldFileCards show a treasurer the first files of a link that wait. The queue has all.
func (f *files) heldFileCards(v *console.Visit, tenant string) (blocks []console.Block) {
	const maxCards = 5
	if !tasks.May(v, link.Accept) {
		return nil
	}
	waiting := waitingFiles(v.View, tenant)
	for _, file := range waiting[:min(len(waiting), maxCards)] {
		if tasks.IsAsked(v, subjectOf(&file)) {
			blocks = append(blocks, tasks.Blocks(v, subjectOf(&file))...)
			continue
		}
		card := console.Card{ID: string(heldFileID(&file)), Title: console.Text("%v file", console.Words(file.Status)), Acts: f.heldFileActs(v, &file)}
		fillHeldFile(v, &file, &card)
		blocks = append(blocks, card)
	}
	return blocks
}
