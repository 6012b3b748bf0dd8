package console

import (
	"fmt"
	"slices"
	"strings"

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
	search := Field{Name: "q", Label: "Find a setting by its name or meaning", Value: v.Param("q"), Optional: true}
	defaults := map[string][][]HTML{} // by group
	count := 0
	all := settings.List(v.View)
	slices.SortFunc(all, func(a, b settings.Current) int {
		return strings.Compare(settings.NameIn(v.View, a.Setting.Name), settings.NameIn(v.View, b.Setting.Name))
	})
	for _, s := range all {
		switch link := v.settingLink(s.Setting.Name); {
		case !v.fitsSearch(s.Setting, search.Value):
		case s.At != 0:
			set.Add(link, v.inForce(s), s.Origin, v.Time(s.At))
		case s.Setting.IsRelevant(v.View) && (search.Value != "" || v.answers(s.Setting.API())):
			group := groupOfSetting(s.Setting)
			defaults[group] = append(defaults[group], []HTML{Text("%v <small>%v</small>", link, s.Setting.Doc), v.inForce(s)})
			count++
		}
	}
	page := Content{
		Headline: fmt.Sprintf("%s, %d use their defaults", Count(len(set.Rows), "setting was set", "settings were set"), count),
		Lead:     "Settings apply to all nodes of the cluster. Open a setting to see its history and the command that changes it. The defaults of APIs that are off are not listed.",
		Blocks:   []Block{v.Filter(search)},
	}
	if search.Value != "" {
		set.Empty = "No setting that was changed from its default has these words."
	}
	page.Blocks = append(page.Blocks, set)
	for _, group := range settingGroups() {
		if rows := defaults[group]; len(rows) > 0 {
			columns := []Column{{Head: "Setting", Class: "what free meaning"}, Free("Default")}
			page.Blocks = append(page.Blocks, Titled(group, Table{Columns: columns, Rows: rows}))
		}
	}
	if search.Value == "" {
		page.Blocks = append(page.Blocks, Titled("Latest changes", v.settingChanges(settings.History(v.View, latest))))
	}
	return page, nil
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
		label += ", and a second operator must approve the change"
	}
	content.Blocks = []Block{facts, history, Titled("Change it", Code{Label: label, Text: "coffer settings set " + shown + " VALUE"})}
	return content, nil
}

// settingLink leads to the page of a setting. The history also names retired settings, which have no page.
func (v *Visit) settingLink(name string) HTML {
	if _, known := settings.Find(name); !known {
		return Plain(name)
	}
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
