package api

import (
	"coffer/fsm"
)

// Once returns the request id and body hash that a part of this call, such as a row of a batch, would have as a request of
// its own. That request is a POST of a JSON body with the idempotency key, to a route without parameters in the same route
// group. path must be that route's full path, and canonical must be the body in canonical form. The caller must pass the
// hash through personal.Keys.Fingerprint, as a node does with the hash of a whole request.
func (c *Call) Once(path, key string, canonical []byte) *fsm.Once {
	buffer := buffers.Get().(*[]byte)
	defer buffers.Put(buffer)
	message := append(appendSized((*buffer)[:0], path), canonical...)
	keep(buffer, message)
	return &fsm.Once{ID: requestID(c.area.Name, c.actor, "POST", path, key), BodyHash: c.mux.options.BodyHash(message)}
}

// KeyedRows returns the canonical JSON of each row in the body that has its own idempotency key, in the order of the body,
// for use with Once. It returns nil if the single-pass decoder could not read the body. The caller must then extract the
// rows itself.
func (c *Call) KeyedRows() [][]byte { return c.keyedRows }

// CheckKey returns a Violation for the field named by member if key is not a valid idempotency key.
func CheckKey(member, key string) *Violation {
	if !isKey(key) {
		return &Violation{Field: member, Reason: "must be 1 to 255 visible ASCII characters"}
	}
	return nil
}
