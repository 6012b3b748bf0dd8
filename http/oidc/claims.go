package oidc

import (
	"cmp"
	"fmt"
	"slices"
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

func (c claims) authTime() time.Time {
	seconds, _ := c["auth_time"].(float64)
	if seconds < 0 || seconds > float64(time.Now().Add(clockSkew).Unix()) {
		seconds = 0
	}
	return time.Unix(int64(seconds), 0)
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
		Roles: p.rolesOf(groups), Groups: len(groups), Factor: p.showsFactor(said), At: said.authTime(),
	}
}

// The methods of RFC 8176 that show a second factor: alone, or beside something that the person knows.
var (
	strongMethods = []string{"mfa", "otp", "hwk"}
	knownMethods  = []string{"pwd", "pin"}
	secondMethods = []string{"swk", "sc", "sms", "tel", "fpt", "face", "iris", "retina", "vbm"}
)

// wellKnownACRs mean a second factor wherever they are used.
var wellKnownACRs = []string{
	"mfa", "phr", "phrh", "https://refeds.org/profile/mfa", "urn:okta:loa:2fa:any",
	"http://schemas.openid.net/pape/policies/2007/06/multi-factor", "http://schemas.openid.net/pape/policies/2007/06/multi-factor-physical",
}

func (p *Provider) showsFactor(said claims) bool {
	used := func(methods []string) bool {
		return slices.ContainsFunc(said.list("amr"), func(method string) bool { return slices.Contains(methods, method) })
	}
	classes := p.factorACRs
	if len(classes) == 0 {
		classes = wellKnownACRs
	}
	return used(strongMethods) || used(knownMethods) && used(secondMethods) || slices.Contains(classes, said.text("acr"))
}
