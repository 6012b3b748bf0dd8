package offsite

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/url"
	"strings"

	"coffer/http/api/secret"
	"coffer/node/exit"
	"coffer/node/offsite/place"
)

// Address is where a store is or shall be.
type Address struct {
	Place    place.Place
	Location string // the URL without its query, for people
}

// Parse checks the URL of a store, without touching the store.
func Parse(address string, o place.Options) (Address, error) {
	p, err := place.Open(address, o)
	if err != nil {
		return Address{}, err
	}
	u, _ := url.Parse(address) // Open has parsed it.
	return Address{Place: p, Location: u.Scheme + "://" + u.Host + strings.TrimRight(u.Path, "/")}, nil
}

// Path names an object for people.
func (a Address) Path(name string) string { return a.Location + "/" + name }

// Store is an offsite store whose mark was found. It is safe for concurrent use.
type Store struct {
	Address
	// ID tells this store from one that is later made at the same address.
	ID string

	key *secret.Key // nil while no cluster has written to the store
}

const (
	markName = "coffer-store.json"
	format   = 1
	// maxPlainObject is more bytes than a mark or a wrapped key has.
	maxPlainObject = 4096
	// firstWriteAttempts allows for a server that has just started, and lists at once but stores only after a while.
	firstWriteAttempts = 4
)

type mark struct {
	Format int    `json:"format"`
	ID     string `json:"id"`
}

// Init makes a store of an empty place that exists and refuses to overwrite. It refuses any other.
func Init(ctx context.Context, a Address) error {
	var held string
	err := a.Place.List(ctx, "", "", func(name string) {
		if name != "lost+found" && !strings.HasPrefix(name, place.TemporaryPrefix) && held != markName {
			held = name
		}
	})
	switch {
	case errors.Is(err, place.ErrAbsent):
		return exit.Refused("%s does not exist as a directory or a bucket: create the directory or bucket first", a.Location)
	case err != nil:
		return err
	case held == markName:
		return exit.Refused("%s is an offsite store already, and needs no coffer backup init", a.Location)
	case held != "":
		return exit.Refused("%s is not empty: it holds %q; a new offsite store needs an empty directory, bucket or prefix", a.Location, held)
	}
	err = a.testRefusal(ctx)
	for attempt := 1; attempt < firstWriteAttempts && errors.Is(err, place.ErrSilent); attempt++ {
		err = a.testRefusal(ctx)
	}
	if err != nil {
		return err
	}
	err = a.createPlain(ctx, markName, mark{Format: format, ID: rand.Text()})
	if errors.Is(err, place.ErrExists) {
		return exit.Refused("%s is an offsite store already, and needs no coffer backup init", a.Location)
	}
	return err
}

// testRefusal makes sure that the place keeps the first of two objects of one name. Without that,
// two leaders could each believe that their segment is stored.
func (a Address) testRefusal(ctx context.Context) error {
	name := place.TemporaryPrefix + "probe-" + rand.Text()
	err := a.createPlain(ctx, name, "first")
	if err != nil {
		return err
	}
	defer func() { _ = a.Place.Delete(ctx, name) }() // An object lock keeps it, and it does no harm.
	second := a.createPlain(ctx, name, "second")
	if second != nil && !errors.Is(second, place.ErrExists) {
		return second
	}
	var held string
	err = a.readPlain(ctx, name, &held)
	if err != nil && !IsDamage(err) {
		return err
	}
	if second == nil || held != "first" {
		return exit.Refused("the server of %s overwrites objects even when told not to; an offsite store needs a server that supports conditional writes (If-None-Match)", a.Location)
	}
	return nil
}

// Open finds the mark and the key of a store. It writes nothing. A store that no cluster has
// written to yet opens too, and holds nothing.
func Open(ctx context.Context, a Address, keys *secret.DataKeys) (*Store, error) {
	id, err := a.readMark(ctx)
	if err != nil {
		return nil, err
	}
	s := &Store{Address: a, ID: id}
	s.key, err = s.findKey(ctx, keys)
	if err != nil {
		return nil, err
	}
	return s, nil
}

// MarkName is the object that makes a place a store.
const MarkName = markName

// IsUsed reports whether any cluster has written to a store. It needs no data key. A place that is no store gives ErrNoMark.
func IsUsed(ctx context.Context, a Address) (bool, error) {
	_, err := a.readMark(ctx)
	if err != nil {
		return false, err
	}
	return a.Place.Has(ctx, firstKeyName)
}

func (a Address) readMark(ctx context.Context) (id string, err error) {
	var m mark
	err = a.readPlain(ctx, markName, &m)
	if errors.Is(err, place.ErrMissing) {
		return "", a.explainMissingMark(ctx, err)
	}
	switch {
	case err != nil:
		return "", err
	case m.Format > format:
		return "", exit.Refused("%s has format %d, and this program knows up to %d: use a newer release", a.Path(markName), m.Format, format)
	case m.Format != format || m.ID == "":
		return "", a.Damaged(markName, errors.New("the file lacks the store's format or id"))
	}
	return m.ID, nil
}

// explainMissingMark tells a store that has lost its mark from a place that never was a store.
func (a Address) explainMissingMark(ctx context.Context, missing error) error {
	used, err := a.Place.Has(ctx, firstKeyName)
	if err != nil {
		return err
	}
	if used {
		return missing
	}
	return refused(ErrNoMark, "%s is not an offsite store, because it has no %s. Check the URL, whether the disk is mounted, and whether somebody has deleted that file. "+
		"Run coffer backup init only if this is a new store", a.Location, markName)
}

// ErrReplaced is wrapped by the error about a store that has vanished or is another one now.
var ErrReplaced = fmt.Errorf("%w: the file that identifies the store is missing or has changed", place.ErrUnusable)

// CheckMark makes sure that the address still leads to this store.
func (s *Store) CheckMark(ctx context.Context) error {
	id, err := s.readMark(ctx)
	if errors.Is(err, place.ErrUnusable) {
		return err
	}
	if err != nil || id != s.ID {
		return fmt.Errorf("%w at %s", ErrReplaced, s.Location)
	}
	return nil
}

// checkMounted guards a directory, whose disk may be unmounted between any two calls. What is left
// is an empty folder that would take segments, and that would look like the end of the log.
func (s *Store) checkMounted(ctx context.Context) error {
	if !s.isDirectory() {
		return nil
	}
	return s.CheckMark(ctx)
}

// list is List of the place, but leaves out temporary files, and never takes a disk that is gone for an empty folder.
func (s *Store) list(ctx context.Context, folder, after string, visit func(name string)) error {
	err := s.Place.List(ctx, folder, after, func(name string) {
		if !strings.HasPrefix(name, place.TemporaryPrefix) {
			visit(name)
		}
	})
	if err != nil {
		return err
	}
	return s.checkMounted(ctx)
}

func (a Address) createPlain(ctx context.Context, name string, value any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return a.Place.Create(ctx, name, bytes.NewReader(append(text, '\n')))
}

func (a Address) readPlain(ctx context.Context, name string, value any) error {
	file, err := a.Place.Open(ctx, name)
	if errors.Is(err, place.ErrMissing) || errors.Is(err, place.ErrHidden) {
		return a.Damaged(name, err)
	}
	if err != nil {
		return err
	}
	text, err := io.ReadAll(io.LimitReader(file, maxPlainObject))
	err = errors.Join(err, file.Close())
	if err != nil {
		return err
	}
	if json.Unmarshal(text, value) != nil {
		return a.Damaged(name, errors.New("the file does not hold the expected JSON"))
	}
	return nil
}
