package api

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"strings"
	"sync"

	"coffer/fsm"
	"coffer/http/api/binding"
	"coffer/store"
)

const headerKey = "Idempotency-Key"

// headerRepeat says that an earlier request with the same idempotency key has an unknown outcome. That request may still
// be on its way, as in a paused node. So a rejection of the repeat is remembered, and the earlier one then gets it too.
const headerRepeat = "Coffer-Repeat"

func (c *Call) isRepeat() bool {
	values := c.request.Header[headerRepeat]
	return c.key != "" && len(values) == 1 && values[0] == "true"
}

func (c *Call) looksAtKey() bool { return c.key != "" && !c.dryRun }

// IsRemembered reports whether the log will answer the call as it has answered its idempotency key before. A handler skips
// its own checks of the state then, because a refusal would tell the client that money has not moved which has.
func (c *Call) IsRemembered(v *store.View) bool {
	retention := c.mux.options.Retention
	return c.looksAtKey() && retention != nil && fsm.Remembers(v, c.keyedID(), retention(v))
}

// MaxKey is the longest idempotency key, in characters.
const MaxKey = 255

const (
	reasonKey           = "must be 1 to 255 visible ASCII characters, and be sent only once"
	reasonKeyWithSpaces = "must be 1 to 255 printable ASCII characters, and be sent only once"
)

// Idempotent tells that a route of the area honours Idempotency-Key. On a public
// one nobody knows whose key it is.
func (a *Area) Idempotent(r Route) bool { return r.Writes() && !r.Spec.Auth.Public() && !a.NoKeys }

// readKey reads the idempotency key of a route that honours one. Callers without a
// credential have none in common.
func (c *Call) readKey() *Problem {
	values := c.request.Header[headerKey]
	if len(values) == 0 || !c.target.keyed || c.actor.Kind == fsm.Anonymous {
		return nil
	}
	visible, reason := values[0], reasonKey
	if c.area.SpacesInKeys {
		visible, reason = strings.ReplaceAll(visible, " ", "_"), reasonKeyWithSpaces
	}
	if len(values) != 1 || !isKey(visible) {
		return badRequest(headerKey, reason, nil)
	}
	c.key = values[0]
	return nil
}

func isKey(key string) bool {
	if len(key) == 0 || len(key) > MaxKey {
		return false
	}
	for i := range len(key) {
		if key[i] <= ' ' || key[i] > '~' {
			return false
		}
	}
	return true
}

// requestID derives the id under which the log remembers the request: SHA-256
// of area, tenant, actor, method, route and key, each with its length, cut to 16
// bytes.
func requestID(area string, actor fsm.Actor, method, route, key string) fsm.RequestID {
	var room [512]byte
	message := appendSized(room[:0], area)
	message = appendSized(message, actor.Tenant)
	message = binary.BigEndian.AppendUint32(message, uint32(1+len(actor.ID)))
	message = append(message, byte(actor.Kind))
	message = append(message, actor.ID...)
	message = appendSized(message, method)
	message = appendSized(message, route)
	message = appendSized(message, key)
	sum := sha256.Sum256(message)
	return fsm.RequestID(sum[:16])
}

// vetReplay checks the session of whoever repeats a key. The log answers a known
// key without running the command, which checks it otherwise.
func (c *Call) vetReplay() error {
	if !c.replayed {
		return nil
	}
	var refused error
	err := c.mux.options.Reader.Read(c, fsm.Linearizable, func(v *store.View) error {
		refused = c.authorise(v)
		return nil
	})
	if err != nil {
		// The command has run, perhaps just now: a node that loses its leader asks
		// again by itself. So this must not say that nothing has changed.
		refused = fmt.Errorf("%w: check the session behind a replay: %v", ErrOutcomeUnknown, err)
	}
	if refused != nil {
		delete(c.header, headerReplayed)
		delete(c.header, c.area.Replayed)
	}
	return refused
}

func appendSized(dst []byte, text string) []byte {
	return append(binary.BigEndian.AppendUint32(dst, uint32(len(text))), text...)
}

// fingerprint hashes the concrete path, the parameters that the route takes from the
// query and the canonical body under the node's key, so that the same key with
// another request is found out.
func (c *Call) fingerprint(canonical []byte) {
	buffer := buffers.Get().(*[]byte)
	defer buffers.Put(buffer)
	message := append(c.appendTarget((*buffer)[:0]), canonical...)
	c.bodyHash = c.mux.options.BodyHash(message)
	keep(buffer, message)
}

// fingerprintJSON is fingerprint of the canonical form of a body, which it makes in place.
func (c *Call) fingerprintJSON(body []byte) error {
	buffer := buffers.Get().(*[]byte)
	defer buffers.Put(buffer)
	message, err := binding.CanonicalJSON(c.appendTarget((*buffer)[:0]), body)
	if err == nil {
		c.bodyHash = c.mux.options.BodyHash(message)
	}
	keep(buffer, message)
	return err
}

func (c *Call) appendTarget(message []byte) []byte {
	message = appendSized(message, c.request.URL.EscapedPath())
	if c.target.binder.query {
		message = appendSized(message, c.target.binder.taken(c.request.URL.Query()))
	}
	return message
}

// DependsOn makes a text beside path, query and body part of what an idempotency key stands for.
func (c *Call) DependsOn(text string) {
	if c.key != "" {
		c.bodyHash = c.mux.options.BodyHash(append(appendSized(nil, text), c.bodyHash[:]...))
	}
}

// buffers are bytes for bodies on their way in and out.
var buffers = sync.Pool{New: func() any { return new(make([]byte, 0, 4096)) }}

// keep lets a buffer of the pool stay as large as it has grown for a small body. A large
// one would live on outside the budget.
func keep(buffer *[]byte, grown []byte) {
	if cap(grown) <= 2*SmallBody {
		*buffer = grown[:0]
	}
}
