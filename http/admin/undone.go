package admin

import (
	"fmt"
	"slices"
	"strings"

	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/store"
)

// undoneLater warns of each change that the next start of a node takes back. The changes are
// made already, so a failure here is one more warning and no error.
func (a *area) undoneLater(c *api.Call, changes []settings.Change) (warnings []string) {
	own, err := a.Configuration(c)
	if err == nil {
		err = c.Read(func(v *store.View) error {
			warnings = undoneBy(v, withOwn(settings.Configurations(v), own), changes)
			return nil
		})
	}
	if err != nil {
		return []string{"The configurations of the nodes could not be read. A node that is configured with another value applies it at its next start."}
	}
	return warnings
}

// withOwn adds the configuration of this node, which the state lacks before an upgrade is finalized.
func withOwn(recorded []settings.Configuration, own settings.Configuration) []settings.Configuration {
	if slices.ContainsFunc(recorded, func(c settings.Configuration) bool { return c.Node == own.Node }) {
		return recorded
	}
	return append(recorded, own)
}

func undoneBy(v *store.View, configurations []settings.Configuration, changes []settings.Change) (warnings []string) {
	for _, change := range changes {
		s, _ := settings.Find(change.Name) // the command has refused unknown names
		var nodes []string
		for _, c := range configurations {
			if c.Undoes(v, s) {
				nodes = append(nodes, c.Node)
			}
		}
		if len(nodes) > 0 {
			warnings = append(warnings, fmt.Sprintf(
				"%s has another value in the configuration of %s. The next start of such a node undoes this change, unless you change or remove the variable there first.",
				s.Name, strings.Join(nodes, ", ")))
		}
	}
	return warnings
}
