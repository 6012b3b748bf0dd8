package api

import (
	"coffer/fsm"
)

// Once names a part of this call as the log names a whole request: a POST of a JSON body, with an
// idempotency key, to a route of the same area that has no parameters. The path is the full one, and
// the body is in its canonical form. The caller puts the hash through personal.Keys.Fingerprint, as a
// node does with that of a request.
func (c *Call) Once(path, key string, canonical []byte) *fsm.Once {
	buffer := buffers.Get().(*[]byte)
	defer buffers.Put(buffer)
	message := append(appendSized((*buffer)[:0], path), canonical...)
	keep(buffer, message)
	return &fsm.Once{ID: requestID(c.area.Name, c.actor, "POST", path, key), BodyHash: c.mux.options.BodyHash(message)}
}

// KeyedRows returns the bodies for Once of the rows that have a key of their own, in their order. It is nil
// for an unusual body, which could not be read in one pass.
func (c *Call) KeyedRows() [][]byte { return c.keyedRows }

// CheckKey refuses a member that cannot be an idempotency key.
func CheckKey(member, key string) *Violation {
	if !isKey(key) {
		return &Violation{Field: member, Reason: "must be 1 to 255 visible ASCII characters"}
	}
	return nil
}
