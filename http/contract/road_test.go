package contract

import (
	"fmt"
	"maps"
	"net/http"
	"strings"
	"sync"
	"testing"

	"coffer/http/api"
	"coffer/http/api/apitest"
	"coffer/node"
)

// walkRoads provokes what every route refuses in the same way, which no script
// has to spell out: each road sends the success of every operation again, under
// circumstances in which it must fail. It returns how many were left out.
func walkRoads(t *testing.T, c *apiContract) (left int) {
	if apitest.Update() || len(c.good) == 0 {
		t.Skip("no script has succeeded")
	}
	roads := map[string]func(*testing.T, *apiContract){
		"credentials": walkCredentials,
		"issued":      walkIssuedKeys,
		"roles":       walkRoles,
		"permissions": walkPermissions,
		"factors":     walkPersonFactors,
		"inputs":      walkMemberInputs,
		"filters":     walkFilters,
		"bodies":      walkBodies,
		"ignored":     walkIgnored,
		"parameters":  walkParameters,
		"empty":       walkEmptyFilters,
		"limits":      walkLimits,
		"frozen":      walkFrozen,
		"closed":      walkClosed,
		"dying":       walkDying,
		"overflow":    walkOverflow,
		"streams":     walkStreams,
		"hearing":     walkNotifications,
		"late":        walkLate,
		"lapsed":      walkLapsed,
		"stopped":     walkStopped,
		"expired":     walkExpired,
		"otp":         walkExpiredOTP,
		"masks":       walkExpiredMask,
		"reports":     walkReportLimits,
		"quotes":      walkExpiredQuote,
		"turnover":    walkTurnover,
		"encryption":  walkEncryption,
		"paths":       walkPaths,
		"transport":   walkTransport,
		"books":       walkLargeBooks,
		"unfinalized": walkUnfinalized,
		"screening":   walkOutdatedScreening,
	}
	left = len(roads)
	for name, walk := range roads {
		t.Run(name, func(t *testing.T) {
			left--
			t.Parallel()
			walk(t, c)
		})
	}
	return left
}

// apiRoad sends the successes of scripts to a node of its own.
type apiRoad struct {
	t        *testing.T
	contract *apiContract
	node     *node.Node

	merchant string // key of a shop
	link     string // path of a page that waits for documents
	escrow   string // a contract of roadCustomer
	ticket   string // and a ticket

	mu    sync.Mutex
	users map[string]apitest.User // by surface and name
}

func bareRoad(t *testing.T, c *apiContract, n *node.Node) *apiRoad {
	offerTestPair(t, n)
	return &apiRoad{t: t, contract: c, node: n, users: map[string]apitest.User{}}
}

// newRoad makes beforehand all that the successes need.
func newRoad(t *testing.T, c *apiContract, n *node.Node) *apiRoad {
	r := bareRoad(t, c, n)
	for _, e := range c.reached() {
		if name := c.good[e].user; name != "" {
			r.user(e.surface.Name, name)
		}
		if r.merchant == "" && c.good[e].header.Get(headerMerchant) != "" {
			_, r.merchant = openShop(t, n)
		}
		if e.route.Pattern == "/verify-otp" {
			r.user(mypayverse, "pending")
		}
		if e.name == handIn {
			r.link = openLink(t, n)
		}
		if e.name == "POST /api/v1/escrow" {
			r.escrow = r.openEscrow()
		}
		if e.name == "POST /api/v1/helpdesk/tickets" {
			r.ticket = r.openTicket()
		}
	}
	return r
}

// user signs a user up at the first use.
func (r *apiRoad) user(surface, name string) apitest.User {
	r.mu.Lock()
	defer r.mu.Unlock()
	who, known := r.users[surface+" "+name]
	if !known {
		who = account(r.t, r.node, surface, name)
		r.users[surface+" "+name] = who
		r.contract.knows(credentialOf(who.Header), name)
	}
	return who
}

// request is the success of an endpoint, to be sent to this node.
func (r *apiRoad) request(e *endpoint) (request *http.Request, body string) {
	r.t.Helper()
	sent := r.contract.good[e]
	if e.name == handIn {
		sent.path = r.link
	}
	request, err := http.NewRequest(e.route.Method, r.node.URL()+ticketID.ReplaceAllString(escrowID.ReplaceAllString(sent.path, r.escrow), r.ticket), nil)
	if err != nil {
		r.t.Fatal(err)
	}
	request.Header = sent.header.Clone()
	request.Host = sent.header.Get("Host")
	request.Header.Del("Cookie")
	if sent.body != "" && request.Header.Get("Content-Type") == "" {
		request.Header.Set("Content-Type", "application/json")
	}
	if request.Header.Get(headerMerchant) != "" {
		request.Header.Set(headerMerchant, r.merchant)
	}
	if sent.user != "" {
		maps.Copy(request.Header, r.user(e.surface.Name, sent.user).Header)
	}
	if own, ok := doors[e.surface.Name]; ok && own.renew != nil {
		return request, own.renew(r, e, sent.body)
	}
	return request, sent.body
}

// send sends a request and checks its answer against the contract.
func (r *apiRoad) send(request *http.Request, body string) (*http.Response, string) {
	r.t.Helper()
	response, answer, err := apiSend(request, body)
	if err != nil {
		r.t.Errorf("%s %s: %v", request.Method, request.URL.Path, err)
		return nil, ""
	}
	checkOutput(r.t, string(answer))
	r.contract.saw(r.t, "", request, body, response, answer)
	return response, string(answer)
}

// refused sends a request that must be refused with a code of package api.
func (r *apiRoad) refused(e *endpoint, request *http.Request, body, code string) {
	r.t.Helper()
	want := e.refusal(code)
	response, answer := r.send(request, body)
	if response != nil && (response.StatusCode != want.Status || !says(answer, want)) {
		r.t.Errorf("%s answers %d %s, want %d %s", e, response.StatusCode, answer, want.Status, want.Code)
	}
	figure := fmt.Sprint(e.route.Spec.MaxBody())
	if code == api.CodePayloadTooLarge && strings.HasPrefix(answer, "{") && !strings.Contains(answer, figure) {
		r.t.Errorf("%s answers %s, without its limit of %s bytes", e, answer, figure)
	}
}
