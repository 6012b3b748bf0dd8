package offsite

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"path"
	"strings"
	"sync"

	"coffer/http/api/secret"
	"coffer/node/offsite/place"
)

// WithRetry returns the address of the same store, at which requests to S3 are repeated as place.WithRetry says.
func (a Address) WithRetry(r place.Retry) Address {
	a.Place = place.WithRetry(a.Place, r)
	return a
}

// WithRetry returns the same store, in which requests to S3 are repeated as place.WithRetry says.
func (s *Store) WithRetry(r place.Retry) *Store {
	retrying := *s
	retrying.Address = s.Address.WithRetry(r)
	return &retrying
}

// WithHidden returns the address of the same store, at which objects are read even if a delete marker
// hides them. It warns of the first such object in each folder, and of a bucket that cannot be searched for them.
// Any goroutine may call warn.
//
// Whoever restores uses it. A leader does not, so it takes a hidden object for a lost one and raises the alarm.
func (a Address) WithHidden(ctx context.Context, warn func(error)) (Address, error) {
	var warned sync.Map // by folder
	notify := func(name string) {
		_, isRepeat := warned.LoadOrStore(path.Dir(name), true)
		if !isRepeat {
			warn(fmt.Errorf("somebody has deleted %s from the offsite store; Coffer reads the version that the bucket has kept, and does the same for other deleted objects in that folder", a.Path(name)))
		}
	}
	view, err := place.WithHidden(ctx, a.Place, markName, notify)
	if errors.Is(err, place.ErrNoVersionListing) {
		warn(fmt.Errorf("%s: %w", a.Location, err))
	} else if err != nil {
		return a, err
	}
	a.Place = view
	return a, nil
}

// Unhide makes sure that a node with some data keys could open the store, although a node reads no hidden object. If it could
// not, Unhide removes the delete markers of the claims, the mark and a key. The store must be at an address from WithHidden.
func (s *Store) Unhide(ctx context.Context, keys *secret.DataKeys) error {
	openAsNode := func() error {
		opened, err := Open(place.SkipHidden(ctx), s.Address, keys)
		if err == nil && opened.key == nil {
			return s.Damaged(firstKeyName, place.ErrMissing)
		}
		return err
	}
	unopened := openAsNode()
	if unopened == nil || errors.Is(unopened, place.ErrUnusable) {
		return unopened
	}
	var claims []string
	err := s.list(ctx, "claims", "", func(name string) { claims = append(claims, "claims/"+name) })
	if err != nil {
		return err
	}
	for _, name := range claims {
		_ = place.Unhide(ctx, s.Place, name) // Only an old site needs them, to learn that it is superseded.
	}
	names := []string{markName}
	for _, name := range append(keys.Fingerprints(), "first") {
		names = append(names, keysFolder+name)
	}
	for _, name := range names {
		err := place.Unhide(ctx, s.Place, name)
		if err != nil {
			return fmt.Errorf("no node can use the offsite store until the S3 delete marker of %s is removed, and removing it failed: %w", s.Path(name), err)
		}
		unopened = openAsNode()
		if unopened == nil {
			break
		}
	}
	return unopened
}

// CheckWritable makes sure that this process could claim and begin an epoch, and end all earlier ones.
// In a directory each folder has rights of its own. A bucket needs no check, since it would refuse the claim too.
func (s *Store) CheckWritable(ctx context.Context) error {
	if !s.isDirectory() {
		return nil
	}
	epochs, err := s.Epochs(ctx)
	if err != nil {
		return err
	}
	folders := []string{"claims", "log"}
	for _, epoch := range epochs {
		tail, err := s.Tail(ctx, epoch, 0)
		if err != nil {
			return err
		}
		if !tail.Last.IsEnd() {
			folders = append(folders, logFolder(epoch))
		}
	}
	return s.tryWriting(ctx, folders...)
}

// CheckLogWritable is CheckWritable for a node that may have to ship the log of an epoch.
func (s *Store) CheckLogWritable(ctx context.Context, epoch uint32) error {
	if !s.isDirectory() {
		return nil
	}
	return s.tryWriting(ctx, logFolder(epoch))
}

func (s *Store) tryWriting(ctx context.Context, folders ...string) error {
	for _, folder := range folders {
		probe := folder + "/" + place.TemporaryPrefix + "probe-" + rand.Text()
		err := s.Place.Create(ctx, probe, strings.NewReader(""))
		if err == nil {
			err = s.Place.Delete(ctx, probe)
		}
		if err != nil {
			return fmt.Errorf("write to %s: %w", s.Path(folder), err)
		}
	}
	return nil
}

func (a Address) isDirectory() bool { return strings.HasPrefix(a.Location, "file:") }
