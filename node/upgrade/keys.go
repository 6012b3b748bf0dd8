package upgrade

import (
	"context"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api/binding"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/store"
)

// Read shows the new state from its first commit on. That holds the key version and the key
// of the appliance, which is all that personal.Keys needs here.
func (c *converter) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) error {
	v := c.db.Latest()
	defer v.Close()
	return read(v)
}

// beginKeys gives the new state its first key version and the key of the appliance.
func (c *converter) beginKeys() (err error) {
	if c.personal, err = personal.New(personal.Options{Given: c.given, Reader: c}); err != nil {
		return err
	}
	if c.lost, err = secret.NewKey(); err != nil {
		return err
	}
	first, err := c.personal.First()
	if err != nil {
		return err
	}
	c.version = first.Own.Version
	if err := c.keep(identity.DataKey{}, first.Own); err != nil {
		return err
	}
	if err := c.countKeys(); err != nil {
		return err
	}
	if err := c.commit(); err != nil {
		return err
	}
	c.own, err = c.personal.Of(c.ctx, "")
	return err
}

// countKeys stores the key version with the number of data keys so far.
func (c *converter) countKeys() error {
	return put(c, "identity.key_versions", identity.KeyVersion{Number: c.version, Fingerprint: c.given.Newest(), Since: c.applied.Time, Wraps: c.wraps})
}

// keep stores a wrapped key in a row that says whose it is.
func (c *converter) keep(row identity.DataKey, key identity.WrappedKey) error {
	row.ID, row.Version, row.Wrapped = key.ID, key.Version, key.Wrapped
	c.wraps++
	return put(c, "identity.data_keys", row)
}

// draw makes and stores the key of a user.
func (c *converter) draw(row identity.DataKey) (*secret.Key, error) {
	key, wrapped, err := c.personal.Draw(c.ctx)
	if err != nil {
		return nil, err
	}
	return key, c.keep(row, wrapped)
}

// keyOf returns the key for the data of a user. For a deleted user whose data is not
// retained it is one that nobody keeps, and for somebody unknown that of the appliance.
func (c *converter) keyOf(user store.ID) (*secret.Key, error) {
	if row, found := identity.DataKeyOf(c.batch, user); found {
		return c.given.Unwrap(c.given.Newest(), string(row.ID), row.Wrapped)
	}
	if _, known := identity.Get(c.batch, identity.AEVION, user); known {
		return c.lost, nil
	}
	return c.own, nil
}

// seal encrypts texts in place, under the key of a user.
func (c *converter) seal(user store.ID, texts ...*string) (err error) {
	var key *secret.Key
	for _, text := range texts {
		if *text == "" {
			continue
		}
		if key == nil {
			if key, err = c.keyOf(user); err != nil {
				return err
			}
		}
		*text = key.Seal(*text)
	}
	return nil
}

// sealReason encrypts why an administrator has frozen or unfrozen the wallet of a user.
func (c *converter) sealReason(user store.ID, details []fsm.Detail) error {
	for i := range details {
		if details[i].Name == "reason" {
			return c.seal(user, &details[i].Text)
		}
	}
	return nil
}

// canonicalMail is the form in which this program compares an address. One that it
// would not accept keeps the form of 8e3049b.
func canonicalMail(address string) string {
	if canonical, ok := binding.CanonicalMail(address); ok {
		return canonical
	}
	return strings.ToLower(strings.TrimSpace(address))
}

func (c *converter) hashMail(address string) (string, error) {
	return c.personal.Hash(c.ctx, personal.Mail, address)
}
