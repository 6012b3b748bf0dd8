package snapshot

import (
	"errors"
	"io"
	"testing"
)

func TestAStreamThatOutgrowsItsEstimateNeedsMoreRoom(t *testing.T) {
	t.Parallel()
	config := &Config{free: func() (int64, error) { return 100, nil }}
	w := &roomWriter{to: io.Discard, config: config, room: 100}
	for _, want := range []error{nil, ErrNoSpace} {
		if _, err := w.Write(make([]byte, 60)); !errors.Is(err, want) {
			t.Errorf("got %v, want %v", err, want)
		}
	}
}
