package admin

import (
	"slices"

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

// checklist returns the items of docs/operate/deploy.md#production-checklist that the installation lacks. It covers only what a node can check,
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
	bankPage := "docs/back-office/statements.md"
	if slices.Equal(settings.Surfaces.Of(r), []string{book.Platform}) {
		bankPage = "docs/build/bank-account.md"
	}
	lacks(settings.Mode.Of(r) != settings.Production, "production", "docs/operate/deploy.md", "Development mode is not safe for real money. Run coffer serve instead.")
	lacks(settings.Sandbox.Of(r), "sandbox", "docs/operate/deploy.md#production-checklist", "Set COFFER_SANDBOX to 0: payments now settle without real money.")
	lacks(!settings.RequireFactor.Of(r), "second-factor", "docs/operate/access.md", "Require two-factor sign-in for staff: coffer settings set COFFER_REQUIRE_MFA 1.")
	lacks(!node.HasTLS, "tls", "docs/operate/configuration.md#ports", "Encrypt API traffic: set COFFER_TLS_CERT, or put the API behind a TLS proxy.")
	lacks(voters < 3, "three-voters", "docs/operate/high-availability.md", "Run three voting nodes, to survive the loss of a machine.")
	lacks(node.Offsite == nil && node.Backups == nil, "backups", "docs/operate/backups.md", "Set COFFER_OFFSITE or COFFER_BACKUP_DIR: no backups are being made.")
	lacks(node.Offsite == nil && node.Backups != nil, "offsite", "docs/operate/backups.md#the-offsite-store", "Set COFFER_OFFSITE, or copy backups off site, to survive the loss of this site.")
	lacks(node.Backups != nil && node.Backups.Failing, "backups-fail", "docs/operate/backups.md", "Fix the scheduled backups: the node's log says why they fail.")
	lacks(!node.HasSigningKeys, "signing-keys", "docs/operate/keys.md#signing-keys-and-checkpoints", "Create the keys that sign checkpoints for auditors: coffer audit make-keys.")
	lacks(len(settings.Surfaces.Of(r)) == 0, "surfaces", "docs/operate/deploy.md#production-checklist", "Limit COFFER_SURFACES to the APIs that you use, so that no others are exposed.")
	lacks(node.HasChainKey && sharesLogin(r), "mypayverse-host", "docs/payment-apis/mypayverse.md",
		"Give MyPayVerse its own host name in COFFER_HOST_MYPAYVERSE, or logins valid for both APIs go to AEVION.")
	lacks(!node.HasSSO && countStaff(r) < 2, "staff", "docs/operate/access.md", "Invite two administrators: coffer user invite EMAIL "+AdministratorFlags(settings.Surfaces.Of(r))+".")
	lacks(!settings.DualControl.Of(r), "dual-control", "docs/operate/dual-control.md", "Set COFFER_DUAL_CONTROL to 1, so that dangerous commands need two operators.")
	lacks(settings.Frontend(r) == "", "frontend-url", "docs/operate/configuration.md#mail", "Set FRONTEND_URL to your public URL, which links in e-mails and receipts use.")
	lacks(!node.HasMail, "mail", "docs/operate/configuration.md#mail", "Set SMTP_HOST to your mail server: without it, no e-mail is sent.")
	lacks(needsBank && len(payment.BankTenants(r)) == 0, "bank", bankPage, "Connect a bank account.")
	lacks(!screening.On(r), "sanctions-lists", "docs/compliance/screening.md", "Import sanctions lists every day: without a list, no payment is screened.")
	lacks(settings.AlertURL.Of(r) == "", "alerts", "docs/operate/monitoring.md", "Set COFFER_ALERT_URL to a webhook, so that somebody is notified of alarms.")
	lacks(!node.HasMetrics, "metrics", "docs/operate/monitoring.md", "Set COFFER_METRICS_ADDR and load the alert rules, to monitor with Prometheus.")
	return todo
}

// sharesLogin reports whether AEVION and MyPayVerse are both served and MyPayVerse has no host name of its own. Only the
// password then distinguishes a login at one API from a login at the other. The default host names do not count, because they
// do not lead to this installation.
func sharesLogin(r store.Reader) bool {
	hasHost := settings.MyPayVerseHosts.IsSet(r) && len(settings.MyPayVerseHosts.Of(r)) > 0
	return !hasHost && settings.Serves(r, identity.AEVION) && settings.Serves(r, identity.MyPayVerse)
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
