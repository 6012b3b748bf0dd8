package console

import (
	"errors"
	"net/http"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/store"
)

// errNotAdmitted ends the view of a shared page that no session of the reader opens.
var errNotAdmitted = errors.New("no session opens the shared page")

// opens reports whether some session of the reader opens a shared page: one of the main console with
// a role of the page, or one of a branch with any role.
func (v *Visit) opens(p *Page) bool {
	return slices.ContainsFunc(v.offices(), func(o *Visit) bool {
		return o.Reads(p.Roles...) || !o.console.main() && len(o.roles) > 0
	})
}

// share refuses the readers whom a shared page does not admit. The API cannot do that, because
// it knows one credential for each request, and the first cookie may be of a session that has ended.
func (p *Page) share(answer func(*Visit) (api.Responder, error)) func(*Visit) (api.Responder, error) {
	if !p.Shared {
		return answer
	}
	return func(v *Visit) (api.Responder, error) {
		if len(v.claimed()) == 0 {
			return v.turnAway(), nil
		}
		out, err := answer(v)
		if errors.Is(err, errNotAdmitted) {
			return v.turnAway(), nil
		}
		return out, err
	}
}

// turnAway leads the reader of a shared page to what they lack, in their own console.
func (v *Visit) turnAway() api.Responder {
	for _, o := range v.offices() {
		if o.weak {
			return Redirect(o.path("second-factor"))
		}
	}
	if offices := v.offices(); len(offices) > 0 {
		o, roles := offices[0], v.page.Roles
		if !o.console.main() {
			roles = o.console.staff()
		}
		return v.Answer(http.StatusForbidden, o.anotherRole(o.withAuditor(roles)))
	}
	if ended := v.ended(); len(ended) > 0 && !ended[0].main() {
		return Redirect(ended[0].root + "/sign-in")
	}
	return Redirect(v.signInFor(v.Request))
}

// ended lists the consoles of which the browser has a cookie, but no live session.
func (v *Visit) ended() []*Console {
	return slices.DeleteFunc(v.console.consoles(), func(c *Console) bool {
		return !c.kept(v.Request, c.named(sessionCookie), new(session)) || slices.ContainsFunc(v.offices(), func(o *Visit) bool { return o.console == c })
	})
}

// owesFactor reports whether the reader has roles which count only with a second factor.
func (v *Visit) owesFactor(u identity.User) bool {
	if len(v.roles) > 0 {
		return false
	}
	if role := v.console.office.Role; role != nil {
		_, err := role(v.View, v.who, v.Now())
		return err != nil && refusalOf(err).Problem.Code == api.CodeWeakSession
	}
	return len(identity.RolesOf(v.View, u)) > 0
}

// branchInstead returns the first branch in which somebody works whom the overview has refused.
func (v *Visit) branchInstead(r *api.Refusal) *Console {
	if code := r.Problem.Code; v.Request.URL.Path != Prefix || code != api.CodeAuthRequired && code != api.CodeForbidden {
		return nil
	}
	err := v.console.Reader.Read(v.Request.Context(), fsm.Stale, func(view *store.View) error { return v.in(view, func() error { return nil }) })
	i := slices.IndexFunc(v.offices(), func(o *Visit) bool { return !o.console.main() && len(o.roles) > 0 })
	if err != nil || i < 0 {
		return nil
	}
	return v.offices()[i].console
}

// onlyBranches reports whether the browser has cookies, but none of the main console.
func (v *Visit) onlyBranches() bool {
	claimed := v.claimed()
	return len(claimed) > 0 && !claimed[0].console.main()
}
