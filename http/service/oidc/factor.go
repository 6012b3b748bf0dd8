package oidc

import (
	"fmt"
	"slices"
	"strings"
)

// kindsOfFactor sorts methods of RFC 8176 by what a person knows, has and is. Two factors are of two kinds.
var kindsOfFactor = [][]string{
	{"pwd", "pin"},
	{"otp", "hwk", "swk", "sc", "sms", "tel"},
	{"fpt", "face", "iris", "retina", "vbm"},
}

// wellKnownACRs mean a second factor wherever they are used.
var wellKnownACRs = []string{
	"mfa", "phr", "phrh", "https://refeds.org/profile/mfa", "urn:okta:loa:2fa:any",
	"http://schemas.openid.net/pape/policies/2007/06/multi-factor", "http://schemas.openid.net/pape/policies/2007/06/multi-factor-physical",
}

// used reports whether amr names one of these methods.
func (c claims) used(methods ...string) bool {
	return slices.ContainsFunc(c.list("amr"), func(method string) bool { return slices.Contains(methods, method) })
}

func (p *Provider) showsFactor(said claims) bool {
	kinds := 0
	for _, methods := range kindsOfFactor {
		if said.used(methods...) {
			kinds++
		}
	}
	classes := p.factorACRs
	if len(classes) == 0 {
		classes = wellKnownACRs
	}
	return kinds >= 2 || said.used("mfa") || slices.Contains(classes, said.text("acr"))
}

// entraAdvice names the claims that Entra ID leaves out of an ID token unless it is told otherwise.
const entraAdvice = " At Entra ID, amr and auth_time are optional claims of the app registration."

// whyNoFactor says what a token without a second factor shows, and who can change that.
func whyNoFactor(said claims) string {
	methods := fmt.Sprintf("%.*q", maxShown, strings.Join(said.list("amr"), ", "))
	class := fmt.Sprintf("%q", said.shown("acr"))
	hasMethods, hasClass := len(said.list("amr")) > 0, said.text("acr") != ""
	const again = " Sign in there with a second factor. If you did, an operator has to make the provider say so in amr"
	const orClass = ", or name its acr in " + ACRVariable + "."
	switch {
	case hasMethods && hasClass:
		return "The identity provider has confirmed only the amr " + methods + " and the acr " + class + "." + again + orClass
	case hasMethods:
		return "The identity provider has confirmed only the amr " + methods + "." + again + "."
	case hasClass:
		return "The identity provider has confirmed only the acr " + class + "." + again + orClass
	}
	return "The identity provider does not say how you have signed in: its ID token has neither amr nor acr. An operator has to make it send one." + entraAdvice
}
