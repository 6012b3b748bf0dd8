package node

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"coffer/fsm"
	"coffer/fsm/product/aevion/mask"
	"coffer/node/command/operator"
	"coffer/store"
)

// TestTheSaltAloneConfirmsNoGuessAtARequest, and a request is still known again under
// another data key.
func TestTheSaltAloneConfirmsNoGuessAtARequest(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	h := mustHost(t, dir, withDataKeys(oldKey))
	request := fsm.Request{
		Command: mask.RenewCard.Name, Payload: store.Encode(&mask.Subject{ID: "msk_1"}), Actor: fsm.Actor{Kind: fsm.Node},
		RequestID: fsm.RequestID([]byte("a repeated order")), BodyHash: h.salt.BodyHash([]byte("ann@example.org")), KeepRejection: true,
	}
	_, err := h.Propose(t.Context(), request)
	h.end(t)
	log, unread := os.ReadFile(filepath.Join(dir, "raft.db"))
	if err := errors.Join(err, unread); err != nil {
		t.Fatal(err)
	}
	if !bytes.Contains(log, request.RequestID[:]) || bytes.Contains(log, request.BodyHash[:]) {
		t.Error("the log lacks the request, or holds what the salt makes of its body")
	}
	h = mustHost(t, dir, withDataKeys(newKey+","+oldKey))
	defer h.end(t)
	if err := operator.RotateKeys(t.Context(), dir, io.Discard); err != nil {
		t.Fatal(err)
	}
	if again, err := h.Propose(t.Context(), request); err != nil || !again.Replayed {
		t.Errorf("the same request is answered with %+v, %v", again, err)
	}
}
