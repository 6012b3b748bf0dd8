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
		blocks = append(blocks, Notice{Failed, "Nothing is signed since the restore", Text("An operator has to run %v.", Mono("coffer audit begin-origin"))})
	case settings.CheckpointEvery.Of(v.View) == 0:
		blocks = append(blocks, Paragraph("Signing is switched off."))
	}
	latest, ok := checkpoint.Latest(v.View)
	if !ok {
		return append(blocks, Paragraph(Text("No checkpoint is signed yet. The leader needs the keys that %v makes.", Mono("coffer audit make-keys"))))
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
		return Paragraph("No witness is named, so nobody outside vouches that all are shown the same history.")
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
