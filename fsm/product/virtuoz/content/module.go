// Package content is published texts: legal texts, help articles, e-mail templates and
// landing pages. Readers see one version of each, which a second person has approved.
// Nothing is rendered here: what libraries make of Markdown may change between releases.
package content

import (
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:     "content",
		Tables:   fsm.Tables{Unbound: []store.Shape{documents, versions, contents}},
		Commands: []fsm.Handler{fsm.Handle(Save, save), fsm.Handle(Move, move), fsm.Handle(RollBack, rollBack), fsm.Handle(SendTrial, sendTrial)},
		Invariants: []fsm.Invariant{
			{Name: "readers see the approved version that the events of a document lead to", Check: editionsApproved},
			{Name: "versions say what was saved", Check: contentsUnchanged},
		},
	}
}

func editionsApproved(v *store.View) error {
	for _, d := range documents.Scan(v, store.All{}, nil) {
		if differences := d.Replay(v).Differences; len(differences) > 0 {
			return fmt.Errorf("document %s differs from its events: %v", d.Name.ID(), differences)
		}
		if live, ok := d.Version(v, d.Live.Number); live.Digest != d.Live.Digest || ok && live.ApprovedBy == "" {
			return fmt.Errorf("document %s shows what nobody has approved", d.Name.ID())
		}
	}
	return nil
}

func contentsUnchanged(v *store.View) error {
	for _, version := range versions.Scan(v, store.All{}, nil) {
		if ContentOf(v, version.Digest).digest() != version.Digest {
			return fmt.Errorf("version %d of %s has lost its content", version.Number, version.Name.ID())
		}
	}
	return nil
}
