package keystore

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync"
	"time"

	"coffer/node/transit"
)

// ErrWrapped is part of the error about a secret that cannot be unwrapped. Every command exits with 4 for it.
var ErrWrapped = errors.New("cannot be unwrapped")

// wrappedPart finds a wrapped secret that is a whole value, or one key of a list of data keys or salts.
// It takes in the white space that an editor leaves at the end.
var wrappedPart = regexp.MustCompile(`(^\x{FEFF}?\s*|, *|` + nextSalt + `)(` + transit.Prefix + `[^,\s]*)(\s*$)?`)

// unwrapped remembers every line for the life of the process, so that a running node needs no key service.
var unwrapped = struct {
	sync.Mutex
	secrets map[string]string // by their line
	given   map[Secret]Secret // values as they were given, by their clear text
	waited  time.Duration     // for the service, in all calls that have followed each other closely
	called  time.Time         // when the last call ended
}{secrets: map[string]string{}, given: map[Secret]Secret{}}

// Unwrap returns the value of a variable or a file in clear. A value without wrapped lines is returned
// as it is. The error names the source, and nothing secret.
func Unwrap(lookup func(string) (string, bool), source, value string) (string, error) {
	return readAndUnwrap(lookup, source, func() (string, error) { return value, nil })
}

// readAndUnwrap is Unwrap for a value that can be read again, as the watch of the key service does.
func readAndUnwrap(lookup func(string) (string, bool), source string, read func() (string, error)) (string, error) {
	value, err := read()
	if err != nil {
		return "", err
	}
	found := wrappedPart.FindAllStringSubmatchIndex(value, -1)
	if len(found) == 0 {
		wrappedSources.Delete(source)
		return value, nil
	}
	unwrapped.Lock()
	defer unwrapped.Unlock()
	var plain strings.Builder
	copied := 0
	for _, at := range found {
		secret, err := unwrapLine(lookup, value[at[4]:at[5]])
		if err != nil {
			return "", fmt.Errorf("%s %w: %w", source, ErrWrapped, err)
		}
		if at[0] > 0 {
			plain.WriteString(value[copied:at[4]])
		}
		plain.WriteString(secret)
		copied = at[1]
	}
	plain.WriteString(value[copied:])
	wrappedSources.Store(source, read)
	unwrapped.given[Secret(plain.String())] = Secret(value)
	return plain.String(), nil
}

// unwrapLine asks the service unless the line is known. All calls of a start share one limit of time,
// so that a slow service cannot hold up a command for eight seconds with each secret.
func unwrapLine(lookup func(string) (string, bool), line string) (string, error) {
	secret, known := unwrapped.secrets[line]
	if known {
		return secret, nil
	}
	service, err := KeyService(lookup)
	if err != nil {
		return "", err
	}
	if time.Since(unwrapped.called) > transit.CallTimeout { // A running node has met a new line.
		unwrapped.waited = 0
	}
	ctx, cancel := context.WithTimeout(context.Background(), max(transit.CallTimeout-unwrapped.waited, minCallTimeout))
	defer cancel()
	began := time.Now()
	plain, err := service.Unwrap(ctx, line)
	unwrapped.called = time.Now()
	unwrapped.waited += unwrapped.called.Sub(began)
	if err != nil {
		return "", err
	}
	unwrapped.secrets[line] = string(plain)
	return string(plain), nil
}

// minCallTimeout is what a call gets when earlier ones have used up the time.
const minCallTimeout = 250 * time.Millisecond

// AsGiven returns a secret in the form in which this process got it. Whoever stores a secret or passes
// it to another node calls this, so that one that came wrapped is never written in clear.
func AsGiven(secret Secret) Secret {
	unwrapped.Lock()
	defer unwrapped.Unlock()
	given, wrapped := unwrapped.given[secret]
	if wrapped {
		return given
	}
	return secret
}

// KeyService returns the transit engine that the variables name.
func KeyService(lookup func(string) (string, bool)) (*transit.Service, error) {
	address, _ := lookup(transit.URLVariable)
	authorities, _ := lookup(transit.CAVariable)
	token, err := lookupAsGiven(lookup, transit.TokenVariable)
	if err != nil {
		return nil, err
	}
	if strings.HasPrefix(token, transit.Prefix) {
		return nil, errors.New(transit.TokenVariable + " is wrapped (encrypted by the key service), but the node needs this token to call that service; give the token in plain text")
	}
	return transit.New(address, token, authorities)
}
