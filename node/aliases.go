package node

import (
	"strconv"
	"strings"

	"coffer/fsm/settings"
	"coffer/node/variables"
)

// readSettings fills Environment with the settings that variables give, under whichever of their names. It returns an error
// for each setting whose name and alias have different values.
func (c *Config) readSettings(lookup func(string) (string, bool)) (mistakes []error) {
	c.Environment = map[string]string{settings.Mode.Name: c.Mode}
	c.givenAs = map[string]string{}
	for _, s := range settings.All() {
		name, text, isGiven := givenSetting(s, lookup)
		if !isGiven {
			continue
		}
		c.givenAs[s.Name] = name
		if s != settings.Mode.Setting {
			c.Environment[s.Name] = text
		}
		underAlias, hasAlias := settingValue(s, s.Alias(), lookup)
		if hasAlias && !meanTheSame(s, text, underAlias) {
			mistakes = append(mistakes, variables.TwoValues(s.Alias(), name))
		}
	}
	return mistakes
}

// givenSetting returns the first variable that gives a setting a value. The former name counts only if the setting's own name
// is not set at all.
func givenSetting(s *settings.Setting, lookup func(string) (string, bool)) (name, text string, isGiven bool) {
	_, hasOwnName := lookup(s.Name)
	for _, name := range s.Names() {
		text, isGiven := settingValue(s, name, lookup)
		if isGiven && (name != s.Former || !hasOwnName) {
			return name, text, true
		}
	}
	return "", "", false
}

// settingValue reads one variable of a setting. An empty variable gives a value only to a setting that may be empty.
func settingValue(s *settings.Setting, name string, lookup func(string) (string, bool)) (text string, isGiven bool) {
	text, isSet := lookup(name)
	text = strings.TrimSpace(text)
	return text, name != "" && isSet && (text != "" || s.Check("") == nil)
}

func meanTheSame(s *settings.Setting, one, other string) bool {
	return one == other || s.Check(one) == nil && s.Check(other) == nil && s.Same(one, other)
}

// nameOf returns the name under which the configuration gives a setting, so that a message repeats what the operator wrote.
func (c *Config) nameOf(s *settings.Setting) string {
	name, isGiven := c.givenAs[s.Name]
	if !isGiven {
		return settings.NeutralName(s.Name)
	}
	return name
}

// checkTrustProxy refuses different values in the two variables of --trust-proxy.
func checkTrustProxy(lookup func(string) (string, bool)) error {
	const name, older = "COFFER_TRUST_PROXY", "AEVION_TRUST_PROXY"
	isOn := func(variable string) bool {
		text, _ := lookup(variable)
		on, _ := strconv.ParseBool(text) // The parser of the command line has refused every other text but "yes" and "no".
		return on || strings.EqualFold(text, "yes")
	}
	if set(lookup, name) && set(lookup, older) && isOn(name) != isOn(older) {
		return variables.TwoValues(name, older)
	}
	return nil
}
