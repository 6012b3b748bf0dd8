// Package staff is the console of VirtuOZ's staff. Each page and each button names its row
// of package rbac, and each act is a call of the API as its reader.
package staff

import (
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/content"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/console/bank"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// Roles are those of staff.
var Roles = slices.DeleteFunc(slices.Clone(rbac.Roles), func(role string) bool { return role == rbac.Customer })

// Pages lists all pages, in the order of the menu.
func Pages() []console.Page {
	return slices.Concat(transactionPages(), contractPages(), custodyPages(), travelPages(), userPages(), ticketPages(), kycPages(), reportPages(), textPages(), historyPages(), passwordPages())
}

// Queues are what waits for a decision.
func Queues() []console.Queue {
	return slices.Concat([]console.Queue{
		kycQueue(), transactionQueue(), disputeQueue(), signatureQueue(), travelQueue(), roleQueue(),
		reviewQueue(content.Legal), reviewQueue(content.Help), reviewQueue(content.Email), reviewQueue(content.Landing),
	}, bank.LineQueues(identity.VirtuOZ, nil), bank.UnclaimedQueues(identity.VirtuOZ, offerUnclaimed))
}

// rolesOf lists the staff who have a permission.
func rolesOf(p *rbac.Permission) []string {
	return slices.DeleteFunc(slices.Clone(Roles), func(role string) bool { return !p.Grants(role) })
}

func may(v *console.Visit, p *rbac.Permission) bool { return v.Holds(p.Roles...) }

// offer returns acts if the reader has their permission.
func offer(v *console.Visit, p *rbac.Permission, acts ...console.Ask) []console.Ask {
	if !may(v, p) {
		return nil
	}
	return acts
}

// readRetained opens the texts of closed accounts, as the API does for contracts and transactions.
func readRetained(v *console.Visit) { v.People.Auditor = true }

func reader(v *console.Visit) store.ID { return store.ID(v.Actor().ID) }

func param(v *console.Visit, name string) store.ID { return store.ID(v.Param(name)) }

// path is the address of a page.
func path(parts ...any) string { return console.Path(append([]any{identity.VirtuOZ}, parts...)...) }

// body is that of a request.
type body = map[string]any

// route is a path of the API, with ids in place of each %v.
func route(pattern string, ids ...store.ID) string {
	for _, id := range ids {
		pattern = strings.Replace(pattern, "%v", url.PathEscape(string(id)), 1)
	}
	return wire.Prefix + pattern
}

func get(path string) console.Request { return console.Request{Method: http.MethodGet, Path: path} }

// fromAPI is a page that shows an answer of the API, where that records the look or does the search.
func fromAPI[T any](request func(*console.Visit) console.Request, show func(*console.Visit, T) console.Content) func(*console.Visit) (api.Responder, error) {
	return func(v *console.Visit) (page api.Responder, err error) {
		var answer T
		if err := v.Send(request(v), &answer); err != nil {
			return v.Refused("This page cannot be shown", err), nil
		}
		err = v.Read(func() error {
			page = v.Answer(http.StatusOK, show(v, answer))
			return nil
		})
		return page, err
	}
}

// download serves a file of the API, whose path has the parameters id and file.
func download(pattern string) func(*console.Visit) (api.Responder, error) {
	return func(v *console.Visit) (api.Responder, error) {
		return v.Forward(get(route(pattern, param(v, "id"), param(v, "file")))), nil
	}
}

// list is a page of a list of the API.
type list[T any] struct {
	Items []T
	Next  string `json:"next_cursor"`
}

// listQuery passes the cursor and other parameters of a page on to the API.
func listQuery(v *console.Visit, names ...string) string {
	query := url.Values{"limit": {strconv.Itoa(console.PageRows)}}
	for _, name := range append(names, "cursor") {
		if value := v.Param(name); value != "" {
			query.Set(name, value)
		}
	}
	return "?" + query.Encode()
}

// more is the address of the next page, if there is one.
func (l list[T]) more(v *console.Visit) string {
	if l.Next == "" {
		return ""
	}
	return v.With("cursor", l.Next)
}
