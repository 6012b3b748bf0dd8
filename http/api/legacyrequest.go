package api

import (
	"crypto/sha256"
	"encoding/binary"

	"coffer/fsm"
)

// RepeatsLegacy reports whether release 8e3049b has handled a request with this call's idempotency key, and the outcome is
// still remembered. In that case the state machine returns the remembered outcome, whatever command the handler submits.
func (c *Call) RepeatsLegacy() bool {
	return c.key != "" && c.mux.options.Legacy != nil && c.mux.options.Legacy(c.legacyRequestID)
}

// legacyRequestID derives the request id as release 8e3049b did. Unlike requestID, it does not include the tenant.
func (c *Call) legacyRequestID() fsm.RequestID {
	var room [512]byte
	message := appendSized(room[:0], c.area.Name)
	message = binary.BigEndian.AppendUint32(message, uint32(1+len(c.actor.ID)))
	message = append(append(message, byte(c.actor.Kind)), c.actor.ID...)
	for _, text := range [...]string{c.target.Method, c.target.full, c.key} {
		message = appendSized(message, text)
	}
	sum := sha256.Sum256(message)
	return fsm.RequestID(sum[:16])
}
