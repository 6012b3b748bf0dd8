package console

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/store"
)

// refusalOf gives words to any error.
func refusalOf(err error) *api.Refusal {
	if r, ok := errors.AsType[*api.Refusal](err); ok {
		return r
	}
	p := api.ProblemOf(err, true)
	return &api.Refusal{Answer: api.Codes{}.Answer(p), Problem: p}
}

// IsRefusal reports whether the API has answered a relayed request with the given rejection.
func IsRefusal(err error, rejection *fsm.Rejection) bool {
	return err != nil && refusalOf(err).Problem.Code == rejection.Code
}

func detail(p *api.Problem, name string) string {
	for _, f := range p.Fields {
		if f.Name == name {
			return fmt.Sprint(f.Value)
		}
	}
	return ""
}

// cause is the sentence for a person, where the API leaves it to the details.
func cause(r *api.Refusal) string {
	field, reason, status := detail(r.Problem, "field"), detail(r.Problem, "reason"), detail(r.Problem, "currentStatus")
	switch {
	case r.Problem.Code == api.CodeOutcomeUnknown: // The API's own message is for programs, which can repeat a request safely.
		return "The cluster did not confirm the action in time, so it may have been carried out. Reload the page and check before you try again."
	case field != "" && strings.HasPrefix(reason, "must "):
		return "The " + field + " " + reason + "."
	case status != "":
		return "The status of this item is now “" + Words(status) + "”. Somebody else may have decided it before you."
	}
	return cmp.Or(r.Answer.Message, Words(strings.ReplaceAll(r.Answer.Code, "<field>", field)))
}

// Explain says why something was refused. Code and trace id follow for whoever asks support.
func (v *Visit) Explain(err error) Notice {
	r := refusalOf(err)
	facts := []string{r.Problem.Code}
	for _, f := range r.Problem.Fields {
		facts = append(facts, fmt.Sprint(f.Name, " ", f.Value))
	}
	notice := Notice{Tone: LookAt, Title: cause(r), Text: Mono(strings.Join(append(facts, "trace "+v.Call.Trace()), " · "))}
	if r.Answer.Status >= http.StatusInternalServerError {
		notice.Tone = Failed
	}
	return notice
}

// Refused is the page of an act that the API has not done, for Page.Do.
func (v *Visit) Refused(headline string, err error) api.Responder {
	return v.Answer(refusalOf(err).Answer.Status, Content{Headline: headline, Blocks: []Block{v.Explain(err)}})
}

// refuse answers for a page that cannot be shown.
func (c *Console) refuse(call *api.Call, w http.ResponseWriter, r *http.Request, refusal *api.Refusal) {
	v := c.visit(call, r, &Page{})
	var answer api.Responder
	switch code, branch := refusal.Problem.Code, v.branchInstead(refusal); {
	case branch != nil:
		answer = Redirect(branch.root)
	case code == api.CodeAuthRequired:
		answer = v.signInFirst()
	case code == api.CodeWeakSession:
		answer = v.factorFirst()
	default:
		if refusal.Answer.Status != http.StatusInternalServerError && refusal.Problem.Code != api.CodeRateLimit {
			// Without a state the page has no menu.
			_ = c.Reader.Read(r.Context(), fsm.Stale, func(view *store.View) error { return v.in(view, func() error { return nil }) })
		}
		if code == api.CodeForbidden {
			v.recordDenial(r.Method, call.Route().Pattern)
		}
		answer = v.Answer(refusal.Answer.Status, v.whyNot(refusal))
	}
	if err := answer.Respond(call, w); err != nil {
		c.Logger.Warn("a refusal was not shown", "err", err)
	}
}

func (v *Visit) whyNot(r *api.Refusal) Content {
	switch {
	case r.Problem.Code == api.CodeForbidden:
		return v.anotherRole(v.rolesOfRoute())
	case r.Problem.Kind == fsm.NotFound:
		return Content{Headline: "There is no such page", Lead: Text("Check the address, or start at the %v.", Link(v.console.root, "overview"))}
	case r.Problem.Code == api.CodeUnavailable && v.Request.Method == http.MethodGet && v.console.main() && !v.onlyBranches():
		return Content{Headline: "This node cannot accept payments at the moment", Live: 5 * time.Second, Blocks: []Block{Notice{
			Tone: Failed, Title: "This node cannot reach a leader", Text: Text("Nothing that was confirmed is lost. %v", Link(Path("cluster"), "See the cluster")),
		}}}
	}
	return Content{Headline: "This page cannot be shown", Blocks: []Block{v.Explain(r)}}
}

// rolesOfRoute lists the roles that would open what was asked for. Auditors only read, and not
// the pages that record a look.
func (v *Visit) rolesOfRoute() []string {
	route := v.Call.Route()
	recordsLook := slices.ContainsFunc(v.console.pages, func(p Page) bool { return p.Path == route.Pattern && p.Audited != nil })
	if route.Method != http.MethodGet || recordsLook {
		return route.Spec.Roles
	}
	return v.withAuditor(route.Spec.Roles)
}

// withAuditor adds that role where the reader's directory has it, unless it is the one that was refused.
func (v *Visit) withAuditor(roles []string) []string {
	exists := slices.Contains(identity.RoleNames(v.console.tenant), identity.Auditor)
	if !exists || v.Holds(identity.Auditor) || slices.Contains(roles, identity.Auditor) {
		return roles
	}
	return append(slices.Clip(roles), identity.Auditor)
}

func (v *Visit) anotherRole(roles []string) Content {
	names := v.roleList(v.relevantRoles(roles))
	if v.linked {
		return Content{Headline: "You do not have a role that can open this page", Lead: Text(
			"You are signed in as %v. For access, ask the administrator of your identity provider to add you to a group with one of these roles: %v.", v.name, names)}
	}
	return Content{Headline: "You do not have a role that can open this page", Lead: Text(
		"You are signed in as %v. The page needs one of these roles: %v. For access, ask an operator to run %v.",
		v.name, names, Mono("coffer user grant EMAIL ROLE"))}
}
