package offsite

import (
	"context"
	"errors"
	"io"
	"os"
	"strings"
	"testing"

	"coffer/node/offsite/place"
)

// unmounting is a directory whose disk goes just before an object is written.
type unmounting struct {
	place.Place
	root string
}

// Create implements place.Place.
func (u unmounting) Create(ctx context.Context, name string, content io.Reader) error {
	if err := errors.Join(os.Rename(u.root, u.root+".away"), os.Mkdir(u.root, 0o700)); err != nil {
		return err
	}
	return u.Place.Create(ctx, name, content)
}

func TestASegmentThatLandsBesideItsDiskIsNotShipped(t *testing.T) {
	s, err := joiner(t)("cluster", 1)
	noError(t, err)
	s.Place = unmounting{s.Place, strings.TrimPrefix(s.Location, "file://")}
	if err := s.PutSegment(t.Context(), 1, 1, new(Segment)); !errors.Is(err, ErrReplaced) {
		t.Errorf("the segment got %v, want %v", err, ErrReplaced)
	}
}
