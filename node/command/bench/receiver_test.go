//go:build measure

package bench

import (
	"fmt"
	"net/http/httptest"
	"strings"
	"testing"

	ledger "coffer/http/ledger/client"
)

func TestTheReceiverNoticesALostOrAForeignEvent(t *testing.T) {
	listed := func(yield func(ledger.Event, error) bool) {
		if yield(ledger.Event{ID: "a"}, nil) {
			yield(ledger.Event{ID: "b"}, nil)
		}
	}
	for sent, want := range map[string]string{
		"b a b": "<nil>",
		"a a":   "the event b has not arrived",
		"a b c": "3 events have arrived, and the ledger lists 2",
	} {
		receiver := &eventReceiver{ids: map[string]bool{}}
		for id := range strings.FieldsSeq(sent) {
			request := httptest.NewRequest("POST", "/", nil)
			request.Header.Set("Webhook-Id", id)
			receiver.ServeHTTP(httptest.NewRecorder(), request)
		}
		if got := fmt.Sprint(receiver.check(listed)); got != want {
			t.Errorf("after %s: %s, want %s", sent, got, want)
		}
	}
}
