package api

import (
	"net/http"
	"net/url"
	"strings"

	"coffer/fsm"
	"coffer/http/api/router"
)

// MaxURL is the longest request target, in bytes.
const MaxURL = 8 << 10

// noRoute is the message for a path that belongs to no API.
const noRoute = "No API of this server has this path. /docs lists the routes."

// checkTarget refuses what is never routed.
func (c *Call) checkTarget() *Problem {
	m, r := c.mux, c.request
	if len(r.RequestURI) > MaxURL {
		return m.unrouted(c, beyond(CodeURITooLong, "url", AtMostBytes(MaxURL), MaxURL))
	}
	if m.hosts != nil && !m.hosts[strings.ToLower(hostName(r.Host))] {
		return m.unrouted(c, &Problem{Kind: fsm.Invalid, Code: CodeMisdirected})
	}
	return nil
}

// hostName cuts the port off a Host header.
func hostName(host string) string {
	if colon := strings.LastIndexByte(host, ':'); colon > strings.LastIndexByte(host, ']') {
		return host[:colon]
	}
	return host
}

// findRoute finds the target of the request and answers preflights.
func (c *Call) findRoute() *Problem {
	m := c.mux
	path, encoded := c.request.URL.Path, false
	if c.request.URL.RawPath != "" {
		path, encoded = c.request.URL.RawPath, true
	}
	if !router.IsPlainPath(path) {
		return m.unrouted(c, &Problem{Kind: fsm.NotFound, Code: CodeNotFound})
	}
	method := c.request.Method
	if method == http.MethodHead {
		method = http.MethodGet
	}
	c.target, c.params = m.tree.Find(&c.slot, method, path)
	if c.target == nil {
		return m.otherMethod(c, path)
	}
	c.mean(c.named())
	if encoded && !c.decodeParams() {
		c.target = nil
		return m.unrouted(c, &Problem{Kind: fsm.NotFound, Code: CodeNotFound})
	}
	return c.ask(c.area.Guard)
}

// mean makes a target the one that answers.
func (c *Call) mean(t *target) {
	c.target, c.area = t, t.area
	c.allowOrigin(t.origins())
	if t.area.Headers != nil {
		t.area.Headers(c.header)
	}
}

// origins are those of the area, or all of them.
func (t *target) origins() Origins {
	if t.Spec.AnyOrigin {
		return nil
	}
	return t.area.Origins
}

// decodeParams undoes the percent-encoding of the parameters. What decodes to
// another path is no value.
func (c *Call) decodeParams() bool {
	for i, text := range c.params {
		decoded, err := url.PathUnescape(text)
		if err != nil || decoded == "." || decoded == ".." || strings.IndexByte(decoded, '/') >= 0 {
			return false
		}
		c.params[i] = decoded
	}
	return true
}

// otherMethod answers when no target has the path and the method: a preflight,
// 405 for a known path, else 404.
func (m *Mux) otherMethod(c *Call, path string) *Problem {
	c.target = nil
	methods, of := m.tree.Allowed(&c.slot, path)
	if of == nil {
		return m.unrouted(c, &Problem{Kind: fsm.NotFound, Code: CodeNotFound})
	}
	allow := strings.Join(methods, ", ")
	if c.request.Method == http.MethodOptions {
		c.area = of.area
		c.allowOrigin(of.origins())
		if problem := c.limitUnrouted(); problem != nil {
			return problem
		}
		c.preflight(allow)
		return nil
	}
	c.set(headerAllow, allow)
	return m.unrouted(c, &Problem{Kind: fsm.Invalid, Code: CodeMethodNotAllowed})
}

// unrouted refuses in the envelope of the area with the longest prefix. Such
// requests count too.
func (m *Mux) unrouted(c *Call, problem *Problem) *Problem {
	if a := m.areaOfUnrouted(c.request); a != nil {
		c.area = a
	}
	c.allowOrigin(c.area.Origins)
	if refused := c.ask(c.area.Guard); refused != nil {
		return refused
	}
	if limited := c.limitUnrouted(); limited != nil {
		return limited
	}
	return problem
}

// areaOfUnrouted returns the area that a request without a route was probably meant for, or nil. A key that only one API
// issues says more than the path. An API that is switched off does not answer.
func (m *Mux) areaOfUnrouted(r *http.Request) *area {
	var byPath *area
	for _, a := range m.areas {
		rest, isBelow := strings.CutPrefix(r.URL.Path, a.Prefix)
		if byPath == nil && isBelow && (rest == "" || rest[0] == '/') {
			byPath = a
		}
		if a.KeyPrefix != "" && a.surface.on() && strings.HasPrefix(r.Header.Get("Authorization"), "Bearer "+a.KeyPrefix) {
			return a
		}
	}
	if byPath == nil || !byPath.surface.on() {
		return nil
	}
	return byPath
}

func (c *Call) limitUnrouted() *Problem {
	of := c.area.write
	if rateOf(c.request.Method, "") == RateRead {
		of = c.area.read
	}
	if who, _ := identify(c.request, c.area.surface.Schemes); who.Kind != fsm.Key { // nobody will prove one
		c.actor = who
	}
	return c.limit(c.area.surface.Limits, of)
}
