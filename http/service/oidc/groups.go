package oidc

import "fmt"

// refersTo reports whether a claim is left out and only pointed at: as in OpenID Connect Core 5.6.2, or
// by Entra ID's hasgroups.
func (c claims) refersTo(name string) bool {
	elsewhere, _ := c["_claim_names"].(map[string]any)
	return elsewhere[name] != nil || name == "groups" && c["hasgroups"] == true
}

// whyNoGroups says why the provider has given no list of groups. It is empty if there is one, even an empty one.
func (p *Provider) whyNoGroups(said claims) string {
	switch said[p.claim].(type) {
	case string, []any:
		return ""
	case nil:
	default:
		return fmt.Sprintf("Its claim %s is not a list of group names. An operator has to check %s.", p.claim, claimVariable)
	}
	if said.refersTo(p.claim) {
		return "It only refers to your groups, as Entra ID does when there are too many for a token, and Coffer does not fetch them. " +
			"An operator has to make it send only the groups that have a role here."
	}
	return fmt.Sprintf("It has sent no claim %s. If you are in a group, an operator has to check that claim at the provider, %s and %s.",
		p.claim, claimVariable, scopesVariable)
}
