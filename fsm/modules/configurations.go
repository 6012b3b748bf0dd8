package modules

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// SettingsDisagree is the kind of the alarm about a setting to which the configurations of two nodes give different values.
// The alarm is derived from the state.
const SettingsDisagree = "settings_disagree"

// disagreementAlarms returns an alarm for each setting that two nodes configure differently, because its value then depends
// on which node started last. A node whose configuration omits the setting does not change it, and is ignored.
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
				"the nodes %s and %s are configured with different values of %s, and each applies its own when it starts; correct the configuration of one node and restart that node",
				earlier.node, c.Node, settings.NeutralName(value.Name))})
		}
	}
	return alarms
}

// sameValue reports whether two texts mean the same value of a setting, as 2d and 48h do. A setting that only a newer
// release knows is compared as plain text.
func sameValue(value settings.Configured, text string) bool {
	if value.Text == text {
		return true
	}
	s, known := settings.Find(value.Name)
	return known && s.Same(value.Text, text)
}
