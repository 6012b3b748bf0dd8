package api

import (
	"fmt"
	"net/http"
	"strconv"
	"time"

	"coffer/fsm"
	"coffer/http/api/ratelimit"
)

// Rate names a class of routes that are counted together. Numbers live in
// settings; surfaces may name classes of their own.
type Rate string

// The classes that contracts name.
const (
	RateRead   Rate = "read"
	RateWrite  Rate = "write"
	RateStrict Rate = "write-strict"
	Rate30     Rate = "write-30"
	RateMoney  Rate = "money"
	RatePublic Rate = "public"
	RateCSV    Rate = "csv"
)

// Limit is how many requests one client may make in a window of 60 seconds.
type Limit struct {
	Requests int  // 0 is no limit
	ByUser   bool // counts the actor instead of the client address
	// ByTenant counts all callers of a tenant together, once they have the right to the route.
	ByTenant bool
	// Bucket gives requests back one by one instead of in windows. All classes of the surface share it.
	Bucket bool

	apart string // counts something else than the requests of the class
}

// Limits looks up the limit of a class for a caller. It runs for every request.
type Limits func(class Rate, actor *fsm.Actor) Limit

// class is a Rate of one surface, numbered for the counters.
type class struct {
	name   Rate
	number uint16
}

// rateOf is the class of a route.
func rateOf(method string, declared Rate) Rate {
	switch {
	case declared != "":
		return declared
	case method == http.MethodGet, method == http.MethodHead, method == http.MethodOptions:
		return RateRead
	}
	return RateWrite
}

// headers of rate limits, in the canonical form of net/http.
const (
	headerLimit      = "Ratelimit-Limit"
	headerRemaining  = "Ratelimit-Remaining"
	headerReset      = "Ratelimit-Reset"
	headerPolicy     = "Ratelimit-Policy"
	headerXLimit     = "X-Ratelimit-Limit"
	headerXRemaining = "X-Ratelimit-Remaining"
	headerXReset     = "X-Ratelimit-Reset"
	headerRetryAfter = "Retry-After"
)

// limit counts the request and refuses it when its client has had enough. A
// preflight is told the numbers without being counted.
func (c *Call) limit(limits Limits, of class) *Problem {
	if limits == nil {
		return nil
	}
	allowed := limits(of.name, &c.actor)
	if allowed.ByTenant {
		return nil // see LimitTenant
	}
	return c.enforce(of, allowed)
}

// LimitTenant counts a request whose limit is that of its tenant. It is an Exchange.Admit.
func (c *Call) LimitTenant() error {
	allowed := c.area.surface.Limits(c.target.class.name, &c.actor)
	if !allowed.ByTenant {
		return nil
	}
	if problem := c.enforce(c.target.class, allowed); problem != nil {
		return problem
	}
	return nil
}

// Ration refuses whoever asks for something costly more than so many times a minute; 0 is
// no limit. Its headers are none of the answer's.
func (c *Call) Ration(what string, times int) error {
	return c.RationAll(what+" "+c.clientKey(true), times)
}

// RationAll is Ration for all who ask for the same thing together.
func (c *Call) RationAll(what string, times int) error {
	if times <= 0 || int(c.mux.limiter.Add(c.area.write.number, what, 1, c.now)) <= times {
		return nil
	}
	p := beyond(CodeRateLimit, "request", fmt.Sprintf("exceeds the limit of %d such requests a minute", times), int64(times))
	p.Kind, p.RetryAfter = fsm.Limited, c.now.Truncate(ratelimit.Window).Add(ratelimit.Window).Sub(c.now)
	return p
}

// LimitSource counts something costly for the client's address, apart from its requests.
// The headers of the answer tell of this limit.
func (c *Call) LimitSource(what string, times int) error {
	if problem := c.enforce(c.area.write, Limit{Requests: times, apart: what}); problem != nil {
		return problem
	}
	return nil
}

func (c *Call) enforce(of class, allowed Limit) *Problem {
	if allowed.Requests <= 0 {
		return nil
	}
	cost := uint32(1)
	if c.request.Method == http.MethodOptions {
		cost = 0
	}
	used, reset := c.count(of, allowed, cost)
	if used <= allowed.Requests {
		return nil
	}
	if !allowed.ByUser && !allowed.ByTenant {
		c.hintAtProxy()
	}
	return &Problem{Kind: fsm.Limited, Code: CodeRateLimit, RetryAfter: time.Duration(reset) * time.Second}
}

// rowsPerRequest is how many rows a read may look at for the price of one request.
const rowsPerRequest = 1000

// Examined counts a read once more for every 1,000 rows it has looked at, so that
// nobody keeps the node busy with few calls.
func (c *Call) Examined(rows int) { c.Charge(rows / rowsPerRequest) }

// Charge counts a call as so many more requests of its class.
func (c *Call) Charge(requests int) {
	limits := c.target.area.surface.Limits
	if limits == nil || requests == 0 {
		return
	}
	if allowed := limits(c.target.class.name, &c.actor); allowed.Requests > 0 {
		c.count(c.target.class, allowed, uint32(requests))
	}
}

// count adds to what a client has used of a limit, and tells them. The window ends
// in reset seconds.
func (c *Call) count(of class, allowed Limit, cost uint32) (used int, reset int64) {
	now, client := c.now, c.actor.Tenant
	if !allowed.ByTenant {
		client = allowed.apart + c.clientKey(allowed.ByUser)
	}
	end := now.Truncate(ratelimit.Window).Add(ratelimit.Window)
	if allowed.Bucket {
		used, end = c.mux.limiter.Draw(c.area.write.number, client, allowed.Requests, cost, now)
	} else {
		used = int(c.mux.limiter.Add(of.number, client, cost, now))
	}
	reset = int64(end.Sub(now)+time.Second-1) / int64(time.Second)
	remaining := max(0, allowed.Requests-used)

	number := strconv.Itoa(allowed.Requests)
	left := strconv.Itoa(remaining)
	seconds := strconv.FormatInt(reset, 10)
	c.set(headerLimit, number)
	c.set(headerRemaining, left)
	c.set(headerReset, seconds)
	c.set(headerPolicy, number+";w=60")
	c.set(headerXLimit, number)
	c.set(headerXRemaining, left)
	c.set(headerXReset, strconv.FormatInt(end.Unix(), 10))
	return used, reset
}

// clientKey is whom the limit counts. User ids and addresses cannot be equal. An API
// key is not proved yet: who only knows its id must not use its limit up.
func (c *Call) clientKey(byUser bool) string {
	if byUser && c.actor.ID != "" {
		if c.actor.Kind == fsm.Key {
			return c.actor.ID + c.actor.Session
		}
		if c.actor.Key != "" {
			return c.actor.Key + c.actor.Session
		}
		return c.actor.ID
	}
	return SourceOf(c.ip)
}
