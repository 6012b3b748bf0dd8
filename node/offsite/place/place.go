// Package place keeps named objects in a directory or in a bucket of S3. An object appears whole, is
// created only if its name is free, and never changes. What objects hold is the business of package offsite.
package place

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"
)

// Place is where an offsite store lies. A name is a path with slashes. All methods are safe for
// concurrent use, and give up on a place that does not answer. None gives up while it makes progress.
type Place interface {
	// Create stores an object durably, or returns ErrExists. After any other error the object may
	// exist or appear later, so the caller has to look.
	Create(ctx context.Context, name string, content io.Reader) error
	// Open reads an object, or returns ErrMissing. Errors of the reader wrap ErrUnusable.
	Open(ctx context.Context, name string) (io.ReadCloser, error)
	// Has reports whether an object exists.
	Has(ctx context.Context, name string) (bool, error)
	// List visits the names directly below a folder that sort after a name, once each and in no
	// order. They are given without the folder. The top has the empty name.
	List(ctx context.Context, folder, after string, visit func(name string)) error
	// Delete removes an object permanently. One that is missing is no error.
	Delete(ctx context.Context, name string) error
	// Sweep removes what a Create that began before a time has left unfinished.
	Sweep(ctx context.Context, before time.Time) error
}

// The errors of a Place.
var (
	ErrExists  = errors.New("the object exists")
	ErrMissing = errors.New("the object is missing")
	// ErrUnusable is wrapped by every failure of the place itself: it is down, slow, full or refuses us.
	ErrUnusable = errors.New("the offsite store cannot be used")
	// ErrAbsent accompanies ErrUnusable when the directory or the bucket does not exist.
	ErrAbsent = errors.New("its directory or bucket does not exist")
	// ErrSilent accompanies ErrUnusable when a call has taken too long.
	ErrSilent = errors.New("it does not respond")
	// ErrBusy accompanies ErrUnusable when the server has answered that a later attempt may succeed.
	ErrBusy = errors.New("the offsite store's server asks for another attempt")
	// ErrDenied accompanies ErrUnusable when the request itself is refused, as for wrong credentials or rights.
	ErrDenied = errors.New("the request is denied")
	// ErrHidden says that an object has been deleted from a bucket with versions, and that no version of it can be read.
	ErrHidden = errors.New("the object was deleted (an S3 delete marker hides it), and no earlier version can be read")
)

// TemporaryPrefix begins the names of everything in a place that is no object of the store.
const TemporaryPrefix = ".coffer-"

// Options are what a place needs besides its URL.
type Options struct {
	// Variable returns the value of a variable such as AWS_ACCESS_KEY_ID, and nothing if it is not set.
	Variable func(name string) string
	// Reread returns the present value of such a variable, whose file may have changed. It is called every
	// few seconds while the place is in use, from any goroutine. If it is nil, the credentials never change.
	Reread func(name string) (string, error)
	// Transport makes all connections to S3.
	Transport http.RoundTripper
}

// IsURL reports whether an argument names a place, and not a file.
func IsURL(text string) bool { return strings.Contains(text, "://") }

// Open checks a URL and returns its place, without touching it. No error quotes the URL, since
// somebody may have put a password there.
func Open(address string, o Options) (Place, error) {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "file" && u.Scheme != "s3" {
		return nil, errors.New("the URL of an offsite store must be file:///DIR or s3://BUCKET/PREFIX?region=R")
	}
	if u.User != nil {
		return nil, errors.New("the URL of an offsite store must not contain credentials: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY")
	}
	if u.Fragment != "" {
		return nil, errors.New("the URL of an offsite store has a #: write it as %23")
	}
	if u.Scheme == "s3" {
		return openBucket(u, o)
	}
	return openDirectory(u)
}

func unusable(err error) error {
	if err == nil || errors.Is(err, ErrUnusable) {
		return err
	}
	return fmt.Errorf("%w: %w", ErrUnusable, err)
}

// classified is an error that also matches a sentinel, without adding the sentinel's words to its message.
type classified struct {
	error
	class error
}

func (c classified) Unwrap() []error { return []error{c.error, c.class} }
