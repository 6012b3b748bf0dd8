package http

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/http/api/personal/hide"
	"coffer/http/service/books"
)

// Canonical returns the value of a setting as state holds it. It refuses what only
// this program can judge: addresses that are none, and surfaces it does not have.
func Canonical(s *settings.Setting, text string) (string, error) {
	if s.Name == settings.Surfaces.Name {
		known := surfaceNames()
		for _, name := range settings.Surfaces.Parse(text) {
			if !slices.Contains(known, name) {
				return "", fmt.Errorf("%q is not an API; choose from %s", name, strings.Join(known, ", "))
			}
		}
	}
	if s.Name == settings.Timezone.Name {
		if _, err := books.LoadZone(text); err != nil {
			return "", err
		}
	}
	if s.Name == settings.DayOffset.Name {
		text = fixedOffset(text)
	}
	return s.Canonical(text, binding.CanonicalMail)
}

// fixedOffset turns the name of a zone that keeps its offset into that offset.
func fixedOffset(name string) string {
	zone, err := time.LoadLocation(name)
	if err != nil || zone == time.UTC || zone == time.Local {
		return name
	}
	const layout = "-07:00"
	now := time.Now().In(zone)
	for month := range 12 {
		if now.AddDate(0, month, 0).Format(layout) != now.Format(layout) {
			return name
		}
	}
	return now.Format(layout)
}

// surfaceNames lists all surfaces. Without secrets they are off, and have names.
func surfaceNames() (names []string) {
	for _, surface := range Surfaces(api.Services{Secret: func(string) string { return "" }}) {
		names = append(names, surface.Name)
	}
	return names
}

// Hashed is hide.Hashed.
func Hashed(ctx context.Context, p *personal.Keys, s *settings.Setting, canonical string) (hashed string, err error) {
	return hide.Hashed(ctx, p, s, canonical)
}

// Hide is hide.Setting.
func Hide(ctx context.Context, p *personal.Keys, c settings.Change) (settings.Change, error) {
	return hide.Setting(ctx, p, c)
}
