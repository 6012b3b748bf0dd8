package manual

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/fsm/settings"
)

// settingGroups sorts the settings under headings. A setting belongs to the first
// group that has a word which its name contains.
var settingGroups = []struct{ heading, words string }{
	{"Qash", "QASH"},
	{"VaultsPay", "VAULTSPAY"},
	{"VirtuOZ", "VIRTUOZ"},
	{"MyPayVerse", "MYPAYVERSE COFFER_CHAIN_"},
	{"The whole installation", "COFFER_ _URL AEVION_ENV AEVION_CHAIN_ WEBHOOK CORS_"},
	{"AEVION", "_"},
}

func groupOf(s *settings.Setting) string {
	for _, group := range settingGroups {
		if slices.ContainsFunc(strings.Fields(group.words), func(word string) bool { return strings.Contains(s.Name, word) }) {
			return group.heading
		}
	}
	return "Others"
}

func TestTheReferenceOfSettingsIsCurrent(t *testing.T) {
	newLedger := fsmtest.New(t, fsmtest.Options{Modules: modules.All()}).View()
	defer newLedger.Close()
	all := settings.All()
	slices.SortFunc(all, func(a, b *settings.Setting) int { return strings.Compare(groupOf(a)+" "+a.Name, groupOf(b)+" "+b.Name) })

	var p page
	for i, s := range all {
		if i == 0 || groupOf(s) != groupOf(all[i-1]) {
			p.printf("\n## %s\n", groupOf(s))
			p.table("setting", "default", "meaning")
		}
		defaults := code(s.DefaultIn(newLedger, settings.Production))
		if development := code(s.DefaultIn(newLedger, settings.Development)); development != defaults {
			defaults += " (development: " + development + ")"
		}
		if s == settings.Mode.Setting {
			defaults = "`production` under `serve`, `development` under `dev`"
		}
		meaning := s.Doc
		if s.Former != "" {
			meaning += "; also called " + code(s.Former)
		}
		p.row(code(s.Name), defaults, meaning)
	}
	p.printf("\n## Guarded settings\n\nUnder [dual control](../operate/dual-control.md), changing one of these needs two operators.\n")
	p.table("setting", "why")
	for _, s := range all {
		if s.Danger() != "" {
			p.row(code(s.Name), s.Danger())
		}
	}
	p.printf("\nWhile `COFFER_DUAL_CONTROL_STRICT` is 1, so do these.\n")
	p.table("setting", "why")
	for _, s := range all {
		if s.StrictDanger() != "" {
			p.row(code(s.Name), s.StrictDanger())
		}
	}
	p.expectIn(t, "settings.md")
}
