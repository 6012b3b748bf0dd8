package console

import (
	"fmt"
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/service/auditlog"
)

func settingsPages() []Page {
	roles := []string{identity.OnCall}
	return []Page{
		{Path: "/settings", Title: "Settings", Menu: Platform, Roles: roles, Show: showSettings},
		{Path: "/settings/{name}", Under: "/settings", Roles: roles, Show: showSetting},
	}
}

// showSettings answers: what is in force, since when, by whom?
func showSettings(v *Visit) (Content, error) {
	const latest = 10
	set := Table{Columns: []Column{Main("Setting"), Free("Current value"), Free("Set by"), State("Since")}, Empty: "No setting has been changed from its default."}
	defaults := Table{Columns: []Column{{Head: "Setting", Class: "what"}, Free("Current value"), Free("Meaning")}, Empty: "No setting uses its default."}
	all := settings.List(v.View)
	for _, s := range all {
		if link := v.settingLink(s.Setting.Name); s.At != 0 {
			set.Add(link, v.inForce(s), s.Origin, v.Time(s.At))
		} else if s.Setting.IsRelevant(v.View) {
			defaults.Add(link, v.inForce(s), Quiet(s.Setting.Doc))
		}
	}
	return Content{
		Headline: fmt.Sprintf("%s, %d use their defaults", Count(len(set.Rows), "setting was set", "settings were set"), len(defaults.Rows)),
		Lead:     "Settings apply to all nodes of the cluster. Open a setting to see its history and the command that changes it.",
		Blocks:   []Block{set, Titled("Latest changes", v.settingChanges(settings.History(v.View, latest))), Titled("Defaults", defaults)},
	}, nil
}

// changesSearched bounds the look into the history of all settings.
const changesSearched = 2000

func showSetting(v *Visit) (Content, error) {
	all, name := settings.List(v.View), settings.PresentName(v.Param("name"))
	shown := settings.NameIn(v.View, name)
	at := slices.IndexFunc(all, func(s settings.Current) bool { return s.Setting.Name == name })
	if at < 0 {
		return Content{}, ErrNotFound
	}
	s := all[at]
	changes := slices.DeleteFunc(settings.History(v.View, changesSearched), func(c settings.Changed) bool { return c.Name != name })
	history := Section{Title: "History", Note: "Newest first", Blocks: []Block{v.settingChanges(changes[:min(len(changes), PageRows)])}}
	if len(changes) > PageRows || settings.Revision(v.View) > changesSearched {
		history.Note = Text("Older changes by operators are in %v", Link(Path("record")+"?q="+shown, "the audit log"))
	}
	facts := Facts{{"Current value", v.inForce(s)}, F("Meaning", s.Setting.Doc), F("Default", auditlog.SettingText(name, s.Setting.DefaultIn(v.View, settings.Mode.Of(v.View)))), F("Dangerous", s.Setting.DangerIn(v.View))}
	content := Content{Headline: shown + " uses its default"}
	if s.At != 0 {
		content = Content{Headline: shown + " was set", Lead: Text("By %v, %v.", s.Origin, v.When(s.At))}
	}
	label := "An operator runs this on a node"
	if s.Setting.DangerIn(v.View) != "" && settings.DualControl.Of(v.View) {
		approved := "the change"
		if s.Setting == settings.GuardLevel.Setting {
			approved = "the change if it lowers the level"
		}
		label += ", and a second operator must approve " + approved
	}
	content.Blocks = []Block{facts, history, Titled("Change it", Code{Label: label, Text: "coffer settings set " + shown + " VALUE"})}
	return content, nil
}

func (v *Visit) settingLink(name string) HTML {
	name = settings.NameIn(v.View, name)
	return Link(Path("settings", name), name)
}

func (v *Visit) settingChanges(changes []settings.Changed) Table {
	t := Table{Columns: []Column{Main("Setting"), Free("From"), Free("To"), Free("By"), State("When")}, Empty: "No changes were found."}
	for _, c := range changes {
		before, after := Plain(auditlog.SettingText(c.Name, c.Before)), Plain(auditlog.SettingText(c.Name, c.After))
		if c.Before == "" {
			before = Quiet("default or empty") // the history does not tell them apart
		}
		if c.Reset {
			after = Quiet("default")
		}
		t.Add(v.settingLink(c.Name), before, after, c.By, v.Time(c.At))
	}
	return t
}

// inForce is the value of a setting. Only auditors read the addresses in it.
func (v *Visit) inForce(s settings.Current) HTML {
	if s.Shown != "" && v.Holds(identity.Auditor) {
		return Plain(v.People.Text(s.Shown))
	}
	return Plain(auditlog.SettingText(s.Setting.Name, s.Text))
}
