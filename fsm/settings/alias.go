package settings

import (
	"slices"
	"strings"

	"coffer/store"
)

// aliases gives a neutral second name to each setting that every installation needs, but that is named after a part of
// AEVION. The state, the log and JSON output keep the first name.
var aliases = []struct{ name, alias string }{
	{"AEVION_ADMIN_REQUIRE_MFA", "COFFER_REQUIRE_MFA"},
	{"AEVION_CHAIN_VERIFY_INTERVAL", "COFFER_VERIFY_INTERVAL"},
	{"AEVION_ENV", "COFFER_MODE"},
	{"AEVION_FOUR_EYES", "COFFER_FOUR_EYES"},
	{"AEVION_PRIVATE_LEDGER", "COFFER_PRIVATE_LEDGER"},
	{"AEVION_RATE_STRICT", "COFFER_RATE_STRICT"},
	{"AEVION_REQUIRE_VERIFIED_EMAIL", "COFFER_REQUIRE_VERIFIED_EMAIL"},
	{"AEVION_WEBHOOK_ALLOW_PRIVATE", "COFFER_WEBHOOK_ALLOW_PRIVATE"},
	{"QPAYNET_ADMIN_EMAILS", "COFFER_ADMIN_EMAILS"},
	{"QPAYNET_ALERT_URL", "COFFER_ALERT_URL"},
	{"QPAYNET_WEBHOOK_RETRY", "COFFER_WEBHOOK_RETRY"},
}

// NeutralName returns the alias of the setting with the given name. It returns any other name unchanged. Advice uses
// this name, because it suits every installation.
func NeutralName(name string) string {
	for _, a := range aliases {
		if a.name == name {
			return a.alias
		}
	}
	return name
}

// NameIn returns the name under which lists and histories show a setting: its alias, unless AEVION is served.
func NameIn(r store.Reader, name string) string {
	if Serves(r, aevion) {
		return name
	}
	return NeutralName(name)
}

// Alias returns the neutral second name of the setting, or an empty text if it has none.
func (s *Setting) Alias() string {
	alias := NeutralName(s.Name)
	if alias == s.Name {
		return ""
	}
	return alias
}

// Names returns every name under which the setting is accepted, beginning with its own.
func (s *Setting) Names() []string {
	return strings.Fields(s.Name + " " + s.Alias() + " " + s.Former)
}

const aevion = "aevion"

// apiWords has the words by which the name of a setting shows that only one payment API reads it.
var apiWords = []struct{ api, words string }{
	{aevion, "AEVION_ QPAYNET_ ZTIDE_ QCHAINGOV_ QGOOD_ QMASKCARD_"},
	{"qash", "QASH"},
	{"vaultspay", "VAULTSPAY"},
	{"virtuoz", "VIRTUOZ"},
	{"mypayverse", "MYPAYVERSE COFFER_CHAIN_"},
}

// API returns the name of the only payment API that reads the setting. It is empty for a setting of the whole installation.
func (s *Setting) API() string {
	name := NeutralName(s.Name)
	isInName := func(word string) bool { return strings.Contains(name, word) }
	for _, group := range apiWords {
		if slices.ContainsFunc(strings.Fields(group.words), isInName) {
			return group.api
		}
	}
	return ""
}

// IsRelevant reports whether a list for people should show the setting. That is so if somebody has set it, and if the
// whole installation or an API that is served reads it.
func (s *Setting) IsRelevant(r store.Reader) bool {
	return s.API() == "" || Serves(r, s.API()) || s.IsSet(r)
}
