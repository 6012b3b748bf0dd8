package console

import (
	"cmp"
	"slices"

	"github.com/mileusna/useragent"

	"coffer/fsm/identity"
)

// signIns lists the sessions of a customer that were used last.
func (v *Visit) signIns(u *identity.User) Section {
	sessions := slices.SortedStableFunc(identity.Sessions(v.View, u.Tenant, u.ID), func(a, b identity.Session) int {
		return cmp.Compare(b.LastActive, a.LastActive)
	})
	table := Table{Columns: []Column{Main("Device"), Free("Address"), Free("Signed in"), Free("Last used")}, Empty: "This user has not signed in."}
	for _, s := range sessions[:min(len(sessions), LatestRows)] {
		address, program := v.People.From(s.From)
		device := Plain(deviceOf(program))
		if s.RevokedAt != 0 {
			device += Text("<small>Ended %v</small>", v.When(s.RevokedAt))
		}
		table.Add(device, address, v.Time(s.CreatedAt), v.Time(s.LastActive))
	}
	section := Titled("Sign-ins", table)
	if len(sessions) > LatestRows {
		section.Note = Text("The %v most recently used of %v sessions", LatestRows, len(sessions))
	}
	return section
}

// deviceOf names a browser, such as "Chrome on Windows". Other programs keep their own words.
func deviceOf(program string) string {
	if agent := useragent.Parse(program); agent.Name != "" && agent.OS != "" {
		return agent.Name + " on " + agent.OS
	}
	return cmp.Or(program, "Unknown")
}

func (v *Visit) signInFacts(u *identity.User) Facts {
	second := HTML("Off")
	if factor, _ := identity.FactorOf(v.View, u.ID); factor.Since != 0 {
		second = Text("On since %v", v.Day(factor.Since))
	}
	password, _ := identity.CredentialOf(v.View, *u)
	return Facts{F("E-mail confirmed", cmp.Or(v.Day(u.VerifiedAt), "No")), F("Password set", v.Time(password.ChangedAt)), F("Second factor", second)}
}
