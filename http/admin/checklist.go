package admin

import (
	"fmt"
	"slices"

	"github.com/dustin/go-humanize/english"

	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

// Todo is an item of the production checklist that an installation lacks.
type Todo struct {
	Name   string `json:"name" doc:"A short name that stays the same"`
	Text   string `json:"text"`
	Manual string `json:"manual"`
}

// checklist returns the items of docs/operate/checklist.md that the installation lacks. It covers only what a node can check,
// which excludes restore rehearsals and copies of secrets.
func checklist(r store.Reader, node NodeOverview, members []Member) []Todo {
	todo := []Todo{}
	lacks := func(missing bool, name, page, text string) {
		if missing {
			todo = append(todo, Todo{Name: name, Text: text, Manual: page})
		}
	}
	voters := len(slices.DeleteFunc(slices.Clone(members), func(m Member) bool { return !m.Voter }))
	needsBank := !slices.Equal(settings.Surfaces.Of(r), []string{identity.MyPayVerse})
	bankPage := "docs/operate/payments.md"
	if slices.Equal(settings.Surfaces.Of(r), []string{book.Platform}) {
		bankPage = "docs/api/ledger-bank.md"
	}
	lacks(settings.Mode.Of(r) != settings.Production, "production", "docs/operate/install.md", "Run coffer serve: this cluster is in development mode.")
	lacks(settings.Sandbox.Of(r), "sandbox", "docs/operate/checklist.md", "Set COFFER_SANDBOX to 0: payments settle without money.")
	lacks(!settings.RequireFactor.Of(r), "second-factor", "docs/operate/staff.md", "Require a second factor of staff: coffer settings set COFFER_REQUIRE_MFA 1.")
	lacks(settings.GuardLevel.Of(r) < settings.MaxGuardLevel, "guard-level", "docs/reference/guard-levels.md", guardLevelAdvice(r, settings.Guards()))
	lacks(!node.HasTLS, "tls", "docs/operate/network.md", "Give the API a certificate, or put it behind a proxy.")
	lacks(voters < 3, "three-voters", "docs/operate/cluster.md", "Run three voters, to survive the loss of a machine.")
	lacks(node.Offsite == nil && node.Backups == nil, "backups", "docs/operate/backups.md", "Ship to an offsite store, or schedule backups.")
	lacks(node.Offsite == nil && node.Backups != nil, "offsite", "docs/operate/losing-a-site.md", "Ship to an offsite store, or copy the backups away.")
	lacks(node.Backups != nil && node.Backups.Failing, "backups-fail", "docs/operate/backups.md", "Mend the scheduled backups: the log says why they fail.")
	lacks(!node.HasSigningKeys, "signing-keys", "docs/operate/checkpoints.md", "Make the signing keys: coffer audit make-keys.")
	lacks(len(settings.Surfaces.Of(r)) == 0, "surfaces", "docs/operate/checklist.md", "Limit COFFER_SURFACES to the APIs that you use.")
	lacks(node.HasChainKey && sharesLogin(r), "mypayverse-host", "docs/api/mypayverse.md",
		"Set COFFER_HOST_MYPAYVERSE to a host name for that API alone: a login that fits both APIs reaches only AEVION.")
	lacks(!node.HasSSO && countStaff(r) < 2, "staff", "docs/operate/staff.md", "Invite two administrators: coffer user invite EMAIL "+AdministratorFlags(settings.Surfaces.Of(r))+".")
	lacks(!settings.DualControl.Of(r), "dual-control", "docs/operate/dual-control.md", "Switch on dual control for operators.")
	lacks(settings.Frontend(r) == "", "frontend-url", "docs/operate/mail.md", "Set FRONTEND_URL to the address that links lead to.")
	lacks(!node.HasMail, "mail", "docs/operate/mail.md", "Name a mail server.")
	lacks(needsBank && len(payment.BankTenants(r)) == 0, "bank", bankPage, "Connect a bank account.")
	lacks(!screening.On(r), "sanctions-lists", "docs/compliance/screening.md", "Import sanctions lists every day.")
	lacks(settings.AlertURL.Of(r) == "", "alerts", "docs/operate/monitoring.md", "Set COFFER_ALERT_URL, so that somebody hears of alarms.")
	lacks(!node.HasMetrics, "metrics", "docs/operate/monitoring.md", "Set COFFER_METRICS_ADDR, and load the alert rules.")
	return todo
}

// sharesLogin reports whether AEVION and MyPayVerse are both served and MyPayVerse has no host name of its own. Only the
// password then distinguishes a login at one API from a login at the other. The default host names do not count, because they
// do not lead to this installation.
func sharesLogin(r store.Reader) bool {
	hasHost := settings.MyPayVerseHosts.IsSet(r) && len(settings.MyPayVerseHosts.Of(r)) > 0
	return !hasHost && settings.Serves(r, identity.AEVION) && settings.Serves(r, identity.MyPayVerse)
}

// guardLevelAdvice says how to reach the highest guard level, and how many guards that would add. The manual lists them.
func guardLevelAdvice(r store.Reader, guards []settings.Guard) string {
	verb := "Set"
	if store.VersionOf(r) < settings.MaxGuardLevel {
		verb = "After finalizing, set"
	}
	advice := fmt.Sprintf("%s %s to %d", verb, settings.GuardLevel.Name, settings.MaxGuardLevel)
	off := 0
	for _, guard := range guards {
		if !guard.On(r) {
			off++
		}
	}
	if off == 0 {
		return advice + ". In this release, that level refuses nothing more than yours."
	}
	return advice + " for " + english.Plural(off, "more guard", "") + "."
}

// administrators are the roles that can be the second person in a decision about money.
var administrators = []string{identity.MoneyAdmin, identity.QashOperator, identity.CardStaff, identity.Admin}

// countStaff returns the largest number of administrators that any one staff tenant has. It stops counting at two, which is all
// that the checklist asks for.
func countStaff(r store.Reader) (most int) {
	for _, tenant := range identity.StaffTenants {
		people := map[store.ID]bool{}
		for h := range identity.Holdings(r, tenant) {
			if slices.Contains(administrators, h.Role) {
				people[h.User] = true
			}
			if len(people) == 2 {
				break
			}
		}
		most = max(most, len(people))
	}
	return most
}
