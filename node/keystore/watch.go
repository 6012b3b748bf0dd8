package keystore

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"coffer/node/transit"
)

// wrappedSources has each variable or file that held a wrapped secret when this process last read it.
// Its value is the func() (string, error) that reads it again.
var wrappedSources sync.Map

// WrappedLines returns the wrapped lines of those sources as they are now, sorted by their source.
func WrappedLines() (lines []transit.Wrapped) {
	for source, stored := range wrappedSources.Range {
		read, _ := stored.(func() (string, error))
		name, _ := source.(string)
		value, err := read()
		if err != nil {
			lines = append(lines, transit.Wrapped{Source: name})
		}
		for _, parts := range wrappedPart.FindAllStringSubmatch(value, -1) {
			lines = append(lines, transit.Wrapped{Source: name, Line: parts[2]})
		}
	}
	slices.SortStableFunc(lines, func(a, b transit.Wrapped) int { return cmp.Compare(a.Source, b.Source) })
	return lines
}

// WatchKeyService returns the watch for a process that runs for long. It calls nobody unless a secret is wrapped.
func WatchKeyService(lookup func(string) (string, bool), warn func(text string)) *transit.Watch {
	needs := func() (transit.KeyService, []transit.Wrapped, error) {
		lines := WrappedLines()
		if lookup == nil || len(lines) == 0 {
			return nil, nil, nil
		}
		service, err := KeyService(lookup)
		if err != nil {
			return nil, nil, err
		}
		return service, lines, nil
	}
	return &transit.Watch{Needs: needs, Warn: warn, Clock: time.Now}
}

// WatchKeyService is the function of that name for the environment from which the secrets were read.
func (s *Secrets) WatchKeyService(warn func(text string)) *transit.Watch {
	return WatchKeyService(s.lookup, warn)
}

// TryKeyService has one line unwrapped by the service that these secrets' environment names, as a start would.
// It calls nobody unless a secret is wrapped. It only checks the variables if the watch may not spend a use of the token.
func (s *Secrets) TryKeyService(ctx context.Context, watch *transit.Watch) error {
	lines := slices.DeleteFunc(WrappedLines(), func(w transit.Wrapped) bool { return w.Line == "" })
	if s.lookup == nil || len(lines) == 0 {
		return nil
	}
	service, err := KeyService(s.lookup)
	if err == nil && !watch.Status().Token.HasLimitedUses {
		ctx, cancel := context.WithTimeout(ctx, transit.CallTimeout/4)
		defer cancel()
		_, err = service.Unwrap(ctx, lines[0].Line)
	}
	if err != nil {
		return fmt.Errorf("%s %w: %w", lines[0].Source, ErrWrapped, err)
	}
	return nil
}
