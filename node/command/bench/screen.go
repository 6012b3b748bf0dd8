//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"regexp"
	"strings"
)

// screen is a browser that is signed in to all consoles, with every role.
type screen struct {
	http.Client
	address string
}

var invitation = regexp.MustCompile(`/console/enter\S+`)

// errNoPage stands for a file, and for what lies outside the console. An export takes as long as its period needs, and P24 measures it.
var errNoPage = errors.New("the address is no page of the console")

// statusError is an answer other than 200.
type statusError struct {
	path   string
	status int
}

func (e statusError) Error() string { return fmt.Sprintf("%s answers %d", e.path, e.status) }

func hasStatus(err error, status int) bool {
	answer, found := errors.AsType[statusError](err)
	return found && answer.status == status
}

// signIn follows the link that the node has printed.
func (n *node) signIn(ctx context.Context) (*screen, error) {
	jar, _ := cookiejar.New(nil) // never fails
	s := &screen{http.Client{Jar: jar, Timeout: patience}, "http://" + n.address}
	return s, n.await(ctx, func(context.Context) error {
		log, err := os.ReadFile(n.running.log)
		link := invitation.Find(log)
		if link == nil {
			return errors.Join(err, errors.New("it has printed no link to the console"))
		}
		_, err = s.get(string(link))
		return err
	})
}

// get follows redirects, and returns the page at their end.
func (s *screen) get(path string) ([]byte, error) {
	answer, err := s.Get(s.address + path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = answer.Body.Close() }()
	reached := answer.Request.URL.Path
	isHTML := strings.HasPrefix(answer.Header.Get("Content-Type"), "text/html")
	switch {
	case answer.StatusCode != http.StatusOK:
		return nil, statusError{path, answer.StatusCode}
	case strings.HasSuffix(reached, "/sign-in"):
		return nil, fmt.Errorf("%s leads to %s", path, reached)
	case !isHTML || !strings.HasPrefix(reached, "/console"):
		return nil, errNoPage
	}
	return io.ReadAll(answer.Body)
}
