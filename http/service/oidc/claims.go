package oidc

import (
	"cmp"
	"fmt"
	"strings"
	"time"
	"unicode"
)

// Identity is what the provider has said of somebody who signs in.
type Identity struct {
	Subject     string
	Session     string              // at the provider; may be empty
	Name, Email string              // for display only; Name is never empty
	Roles       map[string][]string // by tenant
	Groups      int                 // how many they are in, mapped or not
	Factor      bool                // the provider has seen a second factor
	At          time.Time           // when it has authenticated them; the Unix epoch if it does not say

	CodeOrKey bool   // the provider has seen a one-time code or a hardware key, which alone is one factor
	NoFactor  string // sentences on what the provider has shown, for whoever is refused without Factor
	NoGroups  string // sentences on why the provider has given no list of groups; empty if it has

	// EmailDoubted means that the provider calls the address unverified. Many say nothing either way.
	EmailDoubted bool
}

// claims are the members of a token or of the user info.
type claims map[string]any

func (c claims) text(name string) string {
	text, _ := c[name].(string)
	return text
}

// list reads a list of texts, or one text.
func (c claims) list(name string) (texts []string) {
	items, isList := c[name].([]any)
	if !isList {
		items = []any{c[name]}
	}
	for _, item := range items {
		if text, ok := item.(string); ok {
			texts = append(texts, text)
		}
	}
	return texts
}

// time reads seconds since the Unix epoch. A claim that is missing or no such number gives the epoch.
func (c claims) time(name string) time.Time {
	seconds, _ := c[name].(float64)
	return time.Unix(int64(min(max(seconds, 0), lastSecond)), 0)
}

// lastSecond is the end of the year 9999.
const lastSecond = 253402300799

// authTime is the Unix epoch also for a time that has not come.
func (c claims) authTime(now time.Time) time.Time {
	at := c.time("auth_time")
	if at.Sub(now) > clockSkew {
		return time.Unix(0, 0)
	}
	return at
}

// maxShown bounds a name or an address, in characters.
const maxShown = 254

// shown is a claim on one line, for display.
func (c claims) shown(name string) string {
	parts := strings.FieldsFunc(c.text(name), func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) })
	return fmt.Sprintf("%.*s", maxShown, strings.Join(parts, " "))
}

func (p *Provider) identityOf(said claims) Identity {
	groups := said.list(p.claim)
	return Identity{
		Subject: said.text("sub"), Session: said.text("sid"), Email: said.shown("email"),
		Name:  cmp.Or(said.shown("name"), said.shown("preferred_username"), said.shown("email"), said.shown("sub")),
		Roles: p.rolesOf(groups), Groups: len(groups), Factor: p.showsFactor(said), At: said.authTime(p.now()),
		CodeOrKey: said.used("otp", "hwk"), NoFactor: whyNoFactor(said), NoGroups: p.whyNoGroups(said),
		EmailDoubted: said["email_verified"] == false || said["email_verified"] == "false",
	}
}
