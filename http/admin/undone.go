package admin

import (
	"fmt"
	"slices"
	"strings"

	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/store"
)

// undoneLater returns a warning for each changed setting that the next start of a node would revert, because that node is
// configured with another value. The changes are committed already, so a failure to read the configurations is returned as a
// warning too, and not as an error.
func (a *area) undoneLater(c *api.Call, changes []settings.Change) (warnings []string) {
	own, err := a.Configuration(c)
	if err == nil {
		err = c.Read(func(v *store.View) error {
			warnings = undoneBy(v, withOwn(settings.Configurations(v), own), changes)
			return nil
		})
	}
	if err != nil {
		return []string{"The change was made, but the nodes' configurations could not be checked. If a node's configuration has another value for this setting, the next start of that node undoes the change."}
	}
	return warnings
}

// withOwn adds this node's configuration to the recorded ones if it is missing, as it is on data that is not served.
func withOwn(recorded []settings.Configuration, own settings.Configuration) []settings.Configuration {
	if slices.ContainsFunc(recorded, func(c settings.Configuration) bool { return c.Node == own.Node }) {
		return recorded
	}
	return append(recorded, own)
}

func undoneBy(v *store.View, configurations []settings.Configuration, changes []settings.Change) (warnings []string) {
	for _, change := range changes {
		s, _ := settings.Find(change.Name) // Unknown names have been refused already.
		var nodes []string
		for _, c := range configurations {
			if c.Undoes(v, s) {
				nodes = append(nodes, c.Node)
			}
		}
		if len(nodes) > 0 {
			warnings = append(warnings, fmt.Sprintf(
				"%s has another value in the configuration of %s. The next start of such a node undoes this change, unless you change or remove the variable there first.",
				settings.NeutralName(s.Name), strings.Join(nodes, ", ")))
		}
	}
	return warnings
}
