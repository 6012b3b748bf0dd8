package upgrade

import (
	"fmt"
	"slices"

	"coffer/fsm/settings"
	"coffer/http/api/personal/hide"
)

func (c *converter) setting(v *settingValue) error {
	change, err := c.hidden(v.Name, v.Text)
	if err != nil {
		return err
	}
	v.Name, v.Text, v.Shown = change.Name, change.Text, change.Shown
	return put(c, "settings.values", *v)
}

func (c *converter) settingChange(line *settings.Changed) error {
	before, err := c.hidden(line.Name, line.Before)
	if err != nil {
		return err
	}
	after, err := c.hidden(line.Name, line.After)
	if err != nil {
		return err
	}
	line.Name, line.Before, line.After = after.Name, before.Text, after.Text
	return put(c, "settings.history", *line)
}

// hidden is a value under the present name of its setting, with hashes for addresses.
func (c *converter) hidden(name, text string) (settings.Change, error) {
	all := settings.All()
	at := slices.IndexFunc(all, func(s *settings.Setting) bool { return s.Name == name || s.Former == name })
	if at < 0 {
		return settings.Change{}, fmt.Errorf("there is no setting %s", name)
	}
	canonical, err := all[at].Canonical(text, func(address string) (string, bool) { return canonicalMail(address), true })
	if err != nil {
		return settings.Change{}, err
	}
	return hide.Setting(c.ctx, c.personal, settings.Change{Name: all[at].Name, Text: canonical})
}
