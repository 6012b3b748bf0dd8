package fsm

import (
	"errors"

	"coffer/store"
)

var errForged = errors.New("a customer does not ask as a node does")

// Vet returns a request as it may enter the log that another node has encoded, or
// says why it must not: a node stops at an entry with a command or a field that it
// does not know. Operators and nodes are what their node makes of them, so the
// request tells from now on which one it was, by its certificate.
func (m *Machine) Vet(encoded []byte, node string, votes func() bool) ([]byte, error) {
	if err := store.WellFormed(encoded); err != nil {
		return nil, err
	}
	var r Request
	if err := store.Decode(encoded, &r); err != nil {
		return nil, err
	}
	h, err := m.Handler(r.Command)
	if err != nil {
		return nil, err
	}
	if err := store.Decode(r.Payload, h.Input()); err != nil {
		return nil, err
	}
	if refusal := m.Premature(&r, m.Version()); refusal != nil {
		return nil, refusal
	}
	if len(r.Archived) > 0 && legacyLacksArchive(m) {
		return nil, notFinalized(2)
	}
	switch r.Actor.Kind {
	case Node:
		r.Actor.ID = node
	case Operator:
	case Anonymous, User, Service, Key:
		if r.Actor.Node != "" || r.Actor.NoVote {
			return nil, errForged
		}
		return encoded, nil
	default:
		return nil, errForged
	}
	r.Actor.Node, r.Actor.NoVote = node, !votes()
	return store.Encode(&r), nil
}
