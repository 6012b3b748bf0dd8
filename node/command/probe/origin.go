package probe

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"coffer/http/api"
)

// refusalForms lists the members by which each API's refusal of a probe is known. A member is a name, or name=value,
// in which $STATUS stands for the HTTP status. Where gateways use the same names, the values tell the two apart.
//
// Headers would prove nothing, since gateways add, echo and remove them. A form stays here as long as any release sends it.
var refusalForms = [][]string{
	// The ledger API, and paths that belong to no API.
	{"status=$STATUS", "code", "title"},
	// AEVION.
	{"error=auth_required", "message"},
	{"error=not_admin", "message"},
	{"error=chain_private", "message"},
	{"error=not_found", "message=There is no such object."},
	{"error=rate_limit_exceeded", "message=Too many requests; try again later."},
	// Qash.
	{"success=false", "error=Missing partner credentials"},
	{"success=false", "error=Not found"},
	{"success=false", "error=Rate limit exceeded"},
	// VaultsPay.
	{"code", "message", "type"},
	// VirtuOZ.
	{"error.code", "error.message", "error.request_id", "error.details"},
	// MyPayVerse.
	{"statusCode=$STATUS", "responseMessage"},
}

// has reports whether the body has all of these members, which are written as in refusalForms.
func (a *answer) has(members ...string) bool {
	for _, wanted := range members {
		wanted = strings.ReplaceAll(wanted, "$STATUS", strconv.Itoa(a.status))
		name, value, needsValue := strings.Cut(wanted, "=")
		got, found := member(a.body, name)
		if !found || needsValue && got != value {
			return false
		}
	}
	return true
}

// isOwn reports whether Coffer itself has refused with one of these statuses. The form of any API counts, because one
// API may answer for the paths of another that is off.
func (a *answer) isOwn(statuses ...int) bool {
	if a.err != nil || !slices.Contains(statuses, a.status) {
		return false
	}
	return slices.ContainsFunc(refusalForms, func(form []string) bool { return a.has(form...) })
}

// isAbsent reports whether Coffer itself has said that it lacks the path.
func (a *answer) isAbsent() bool { return a.isOwn(http.StatusNotFound) }

// unlikeCoffer is the fault of an answer that something else seems to have written, such as a gateway.
func unlikeCoffer(status int) string {
	return fmt.Sprintf("answered %d, but not as Coffer does", status)
}

// everydayRoute is a route that customers use, and that a probe can call without a credential.
type everydayRoute struct {
	path   string
	member string // A public route answers with this member. It is empty for a route that refuses strangers.
}

// everydayRouteOf returns the Locked of a walk. A walk without one must begin with a public read that keeps a member.
func everydayRouteOf(w *api.Walk) everydayRoute {
	if w.Locked != "" {
		return everydayRoute{path: w.Locked}
	}
	return everydayRoute{path: w.Checks[0].Path, member: w.Checks[0].Member}
}

// fault says what is wrong with the route's answer to a stranger. It is empty if nothing is.
func (r everydayRoute) fault(a *answer) string {
	switch {
	case a.isOwn(http.StatusBadRequest, http.StatusUnauthorized, http.StatusForbidden, http.StatusTooManyRequests):
		return ""
	case a.err != nil, a.isAbsent(), a.status >= http.StatusInternalServerError:
		return a.fault("")
	case a.status != http.StatusOK:
		return unlikeCoffer(a.status)
	case r.member == "":
		return "answered a request without credentials, which Coffer refuses: check the URL and any proxy"
	case !a.has(r.member):
		return unlikeCoffer(a.status)
	}
	return ""
}
