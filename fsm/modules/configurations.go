package modules

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// SettingsDisagree is the kind of the standing alarm about a setting to which the configurations
// of two nodes give different values.
const SettingsDisagree = "settings_disagree"

// disagreementAlarms names each setting whose value depends on which node has started last.
// A node that does not name a setting changes nothing, so it disagrees with nobody.
func disagreementAlarms(r store.Reader) []fsm.Alarm {
	type opinion struct {
		node, text string
		disputed   bool
	}
	var alarms []fsm.Alarm
	first := map[string]*opinion{}
	for _, c := range settings.Configurations(r) {
		for _, value := range c.Values {
			earlier := first[value.Name]
			if earlier == nil {
				first[value.Name] = &opinion{node: c.Node, text: value.Text}
				continue
			}
			if earlier.disputed || sameValue(value, earlier.text) {
				continue
			}
			earlier.disputed = true
			alarms = append(alarms, fsm.Alarm{Kind: SettingsDisagree, Node: value.Name, Reason: fmt.Sprintf(
				"the nodes %s and %s are configured with different values, and each applies its own when it starts; correct the configuration of one and restart it",
				earlier.node, c.Node)})
		}
	}
	return alarms
}

// sameValue compares by meaning. A setting of a newer program is compared as text.
func sameValue(value settings.Configured, text string) bool {
	if value.Text == text {
		return true
	}
	s, known := settings.Find(value.Name)
	return known && s.Same(value.Text, text)
}
