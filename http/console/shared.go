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

// errNotAdmitted aborts the read of a shared page if none of the reader's sessions gives access to it. See Page.Shared.
var errNotAdmitted = errors.New("no session opens the shared page")

// opens reports whether one of the reader's sessions gives access to a shared page. A session of the main console needs one of
// the page's roles, and a session of a branch console needs any role.
func (v *Visit) opens(p *Page) bool {
	return slices.ContainsFunc(v.offices(), func(o *Visit) bool {
		return o.Reads(p.Roles...) || !o.console.main() && len(o.roles) > 0
	})
}

// share wraps the handler of a shared page, so that readers without access are turned away. It returns other pages' handlers
// unchanged. Package api cannot make this check, because it accepts one credential for each request, and the first cookie may
// belong to a session that has ended.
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

// turnAway responds to a reader who has no access to a shared page. Depending on what they lack, it sends them to the
// second-factor page or the sign-in page of their own console, or says which role they need.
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

// ended returns the consoles for which the browser has a session cookie, but no live session.
func (v *Visit) ended() []*Console {
	return slices.DeleteFunc(v.console.consoles(), func(c *Console) bool {
		return !c.kept(v.Request, c.named(sessionCookie), new(session)) || slices.ContainsFunc(v.offices(), func(o *Visit) bool { return o.console == c })
	})
}

// owesFactor reports whether the reader has roles that do not count in this session because it lacks a second factor.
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

// branchInstead finds a console for a reader to whom the main console's overview page has denied access. It returns the first
// branch console in which they have a role. It returns nil if there is none, and for any other page or error.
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

// onlyBranches reports whether the browser has a session cookie of a branch console, but none of the main console.
func (v *Visit) onlyBranches() bool {
	claimed := v.claimed()
	return len(claimed) > 0 && !claimed[0].console.main()
}
