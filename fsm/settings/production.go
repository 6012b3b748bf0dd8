package settings

import (
	"slices"

	"coffer/fsm"
	"coffer/ledgerchain"
	"coffer/store"
)

// BeganInProduction reports whether the cluster was founded in production mode. A founding node stores its mode before it
// founds the cluster, so the history of settings tells this of old data too.
func BeganInProduction(r store.Reader) bool {
	cluster, isFounded := fsm.ClusterOf(r)
	began := false
	for i := uint64(0); isFounded && i < history.Length(r); i++ {
		change := history.At(r, i)
		if change.At >= cluster.Founded {
			break
		}
		if change.Name == Mode.Name {
			began = change.After == Production
		}
	}
	return began
}

// BelongsToProduction reports whether the books are those of production. Books that began in production stay so for ever. Other
// books are so while they are in production mode, once a node has been started on them in that mode.
func BelongsToProduction(r store.Reader) bool {
	runsInProduction := func(c Configuration) bool {
		mode, _ := c.Text(Mode.Name)
		return mode == Production
	}
	isServed := legacyRecordsNoConfigurations(r) || slices.ContainsFunc(Configurations(r), runsInProduction)
	return BeganInProduction(r) || InProduction(r) && isServed
}

// CheckProduction returns ErrInvalid if one of the changes would turn the books of production into a test system.
func CheckProduction(r store.Reader, changes ...Change) error {
	for _, c := range changes {
		if reason := c.againstProduction(r); reason != "" {
			return ErrInvalid.With(fsm.Text("name", NeutralName(c.Name)), fsm.Text("reason", reason))
		}
	}
	return nil
}

// againstProduction says why production refuses a change. It is empty for every other change.
func (c Change) againstProduction(r store.Reader) string {
	switch {
	case c.Name == Mode.Name && (c.Reset || c.Text != Production) && BeganInProduction(r):
		return "must stay production, because these books began in production. For a test system, make a test restore or a new installation"
	case c.Name == Sandbox.Name && !c.Reset && c.Text == "1" && !Sandbox.Of(r) && ledgerchain.Size(r) > 0 && BelongsToProduction(r):
		return "must stay 0, because play money would mix with the real money in these books. A sandbox needs a new installation, before its first entry"
	}
	return ""
}
