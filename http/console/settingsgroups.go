package console

import (
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/api"
)

// settingTopic is a heading of the page of settings. A setting of the whole installation stands under the first topic that has a
// part of its name.
type settingTopic struct {
	title string
	parts []string
}

var settingTopics = []settingTopic{
	{"Approvals and staff", []string{"DUAL_CONTROL", "FOUR_EYES", "STAFF", "ADMIN"}},
	{"Sign-in", []string{"JWT", "OIDC", "MFA", "EMAIL"}},
	{"Payments and bank files", []string{"PAYOUT", "PAYEE", "STATEMENT", "SANDBOX"}},
	{"Sanctions screening", []string{"SCREENING"}},
	{"Audit and history", []string{"CHECKPOINT", "SEAL", "VERIFY", "WITNESS", "COFFER_RETENTION", "PRIVATE_LEDGER"}},
	{"API requests and webhooks", []string{"WEBHOOK", "REQUEST", "RATE", "CORS"}},
}

const otherSettings = "General"

var apiNames = []Choice{
	{identity.AEVION, "AEVION"}, {identity.Qash, "Qash"}, {identity.VaultsPay, "VaultsPay"}, {identity.VirtuOZ, "VirtuOZ"}, {identity.MyPayVerse, "MyPayVerse"},
}

// settingGroups lists the headings in the order of the page: those of the whole installation, and then one for each API.
func settingGroups() []string {
	titles := []string{otherSettings}
	for _, topic := range settingTopics {
		titles = append(titles, topic.title)
	}
	for _, named := range apiNames {
		titles = append(titles, named.Label+" API")
	}
	return titles
}

func groupOfSetting(s *settings.Setting) string {
	for _, named := range apiNames {
		if named.Value == s.API() {
			return named.Label + " API"
		}
	}
	for _, topic := range settingTopics {
		if slices.ContainsFunc(topic.parts, func(part string) bool { return strings.Contains(settings.NeutralName(s.Name), part) }) {
			return topic.title
		}
	}
	return otherSettings
}

// fitsSearch reports whether a setting's name, meaning or group has each word of a search text.
func (v *Visit) fitsSearch(s *settings.Setting, search string) bool {
	name := settings.NameIn(v.View, s.Name)
	text := strings.ToLower(strings.Join([]string{name, s.Name, s.Doc, groupOfSetting(s)}, " "))
	return !slices.ContainsFunc(strings.Fields(strings.ToLower(search)), func(word string) bool { return !strings.Contains(text, word) })
}

// answers reports whether an API is on, and has its secrets. It is true for the empty name, which stands for the installation.
func (v *Visit) answers(name string) bool {
	if name == "" || v.console.Surfaces == nil {
		return true
	}
	return slices.ContainsFunc(v.console.Surfaces(), func(s *api.Surface) bool { return s.Name == name })
}
