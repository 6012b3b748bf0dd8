// Package hide keeps the people whom a setting names out of the log and the state.
package hide

import (
	"context"

	"coffer/fsm/settings"
	"coffer/http/api/personal"
)

// Hashed returns a canonical value as state holds it: people are named by hashes of
// their addresses.
func Hashed(ctx context.Context, p *personal.Keys, s *settings.Setting, canonical string) (hashed string, err error) {
	hashed, _ = s.Canonical(canonical, func(address string) (hash string, ok bool) {
		hash, err = p.Hash(ctx, personal.Mail, address)
		return hash, err == nil
	})
	return hashed, err
}

// Setting makes a change to a canonical value fit for the log: only operators can read
// whom it names.
func Setting(ctx context.Context, p *personal.Keys, c settings.Change) (settings.Change, error) {
	s, known := settings.Find(c.Name)
	if !known || !s.Personal() || c.Text == "" {
		return c, nil
	}
	key, err := p.Of(ctx, "")
	if err != nil {
		return c, err
	}
	c.Shown = key.Seal(c.Text)
	c.Text, err = Hashed(ctx, p, s, c.Text)
	return c, err
}
