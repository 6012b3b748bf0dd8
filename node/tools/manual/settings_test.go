package manual

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/fsm/settings"
)

// settingHeadings has the heading for the settings of each API.
var settingHeadings = map[string]string{
	"": "All installations", "aevion": "The AEVION API", "qash": "The Qash API", "vaultspay": "The VaultsPay API", "virtuoz": "The VirtuOZ API",
	"mypayverse": "The MyPayVerse API",
}

func groupOf(s *settings.Setting) string { return settingHeadings[s.API()] }

func shownName(s *settings.Setting) string { return settings.NeutralName(s.Name) }

func TestTheReferenceOfSettingsIsCurrent(t *testing.T) {
	newLedger := fsmtest.New(t, fsmtest.Options{Modules: modules.All()}).View()
	defer newLedger.Close()
	all := settings.All()
	slices.SortFunc(all, func(a, b *settings.Setting) int {
		return strings.Compare(groupOf(a)+" "+shownName(a), groupOf(b)+" "+shownName(b))
	})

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
		switch s {
		case settings.Mode.Setting:
			defaults = "`production` under `serve`, `development` under `dev`"
		case settings.StaffTasks.Setting:
			defaults = "`1` after `coffer setup`, otherwise " + defaults
		case settings.Surfaces.Setting:
			defaults = "the APIs that `coffer setup` was given, otherwise empty"
		}
		meaning := s.Doc
		for _, other := range s.Names() {
			if other != shownName(s) {
				meaning += "; also called " + code(other)
			}
		}
		p.row(code(shownName(s)), defaults, meaning)
	}
	p.printf("\n## Guarded settings\n\nUnder [dual control](../operate/dual-control.md), changing one of these needs two operators.\n")
	p.table("setting", "why")
	for _, s := range all {
		if s.Danger() != "" {
			p.row(code(shownName(s)), s.Danger())
		}
	}
	p.expectIn(t, "settings.md")
}
