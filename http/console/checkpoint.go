package console

import (
	"strings"

	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/settings"
)

// checkpointState answers: how much of a history of some size can nobody take back?
func (v *Visit) checkpointState(size uint64) (blocks []Block) {
	switch {
	case checkpoint.NeedsOrigin(v.View):
		blocks = append(blocks, Notice{Failed, "No checkpoint has been signed since the restore", Text("A checkpoint is a signed hash of the ledger history, for auditors. To resume signing, an operator must run %v.", Mono("coffer audit begin-origin"))})
	case settings.CheckpointEvery.Of(v.View) == 0:
		blocks = append(blocks, Paragraph("Checkpoint signing is switched off, so auditors get no new signed hashes of the ledger history."))
	}
	latest, ok := checkpoint.Latest(v.View)
	if !ok {
		return append(blocks, Paragraph(Text("No checkpoint (a signed hash of the ledger history, for auditors) exists yet. The leader node needs signing keys for that. If it has none, create them there with %v.", Mono("coffer audit make-keys"))))
	}
	signer, _ := checkpoint.InForce(v.View)
	return append(blocks, Facts{
		F("Origin", latest.Origin),
		{"Signed", Text("%v of %v, %v", Number(latest.Size), Count(size, "entry", "entries"), v.When(latest.At))},
		{"Signed root", Mono(latest.Root)},
		{"Log key", Mono(signer.LogKey())},
	}, v.witnessState(size))
}

func (v *Visit) witnessState(size uint64) Block {
	named := settings.Witnesses.Of(v.View)
	if len(named) == 0 {
		return Paragraph("No witness is configured. A witness is an outside service that cosigns checkpoints, to confirm that everybody is shown the same ledger history.")
	}
	table := Table{Columns: []Column{{Head: "Witness", Class: "what"}, Free("Cosigned")}}
	for _, witness := range named {
		name, _, _ := strings.Cut(witness.Key, "+")
		state := HTML("Nothing yet")
		if w, ok := checkpoint.WitnessOf(v.View, witness.Key); ok {
			state = Text("%v of %v, %v", Number(w.Checkpoint.Size), Count(size, "entry", "entries"), v.When(w.At))
		}
		table.Add(Text("%v", name), state)
	}
	return table
}
