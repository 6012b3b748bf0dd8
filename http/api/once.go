package api

import (
	"coffer/fsm"
	"coffer/http/api/binding"
)

// Once names a part of this call as the log names a whole request: a POST of a JSON body, with an
// idempotency key, to a route of the same area that has no parameters. The path is the full one.
// The caller puts the hash through personal.Keys.Fingerprint, as a node does with that of a request.
func (c *Call) Once(path, key string, body []byte) (*fsm.Once, error) {
	buffer := buffers.Get().(*[]byte)
	defer buffers.Put(buffer)
	message, err := binding.CanonicalJSON(appendSized((*buffer)[:0], path), body)
	if err != nil {
		return nil, err
	}
	keep(buffer, message)
	return &fsm.Once{ID: requestID(c.area.Name, c.actor, "POST", path, key), BodyHash: c.mux.options.BodyHash(message)}, nil
}

// CheckKey refuses a member that cannot be an idempotency key.
func CheckKey(member, key string) *Violation {
	if !isKey(key) {
		return &Violation{Field: member, Reason: "must be 1 to 255 visible ASCII characters"}
	}
	return nil
}
