package upgrade

import (
	"cmp"

	"coffer/fsm/identity"
	"coffer/http/api/binding"
	"coffer/store"
)

// users converts all users and counts them. Two old addresses may have one canonical
// form, so those go first that are canonical already.
func (c *converter) users(name string) error {
	counted := census{Tenant: identity.AEVION}
	for _, canonical := range []bool{true, false} {
		err := peek(c, name, func(old *oldUser) error {
			if binding.IsMail(old.Email) != canonical {
				return nil
			}
			c.done++
			if old.DeletedAt == 0 {
				counted.Active++
				if old.VerifiedAt != 0 {
					counted.Verified++
				}
			}
			return c.user(old)
		})
		if err != nil {
			return err
		}
	}
	return put(c, "identity.census", counted)
}

func (c *converter) user(old *oldUser) error {
	u := identity.User{ID: old.ID, Tenant: identity.AEVION, CreatedAt: old.CreatedAt, VerifiedAt: old.VerifiedAt, DeletedAt: old.DeletedAt}
	if old.DeletedAt != 0 {
		return put(c, "identity.users", u)
	}
	address := canonicalMail(old.Email)
	hash, err := c.hashMail(address)
	if err != nil {
		return err
	}
	if _, taken := identity.ByEmail(c.batch, u.Tenant, hash); taken {
		c.warn("user %s cannot sign in again: this release treats the user's e-mail address as identical to another user's. The user's sessions and money are kept", u.ID)
		address, hash = old.Email, string(u.ID) // as for all users whom no address finds
	}
	key, err := c.draw(identity.DataKey{User: u.ID})
	if err != nil {
		return err
	}
	u.Email, u.Address, u.Name = hash, key.Seal(address), key.Seal(old.Name)
	return put(c, "identity.users", u)
}

func (c *converter) credential(old *oldCredential) error {
	return put(c, "identity.credentials", identity.Credential{User: old.User, Hash: old.Hash, Version: old.Version, ChangedAt: old.ChangedAt})
}

func (c *converter) session(old *oldSession) error {
	from, err := c.from(old.User, old.IP, old.Agent)
	if err != nil {
		return err
	}
	return put(c, "identity.sessions", identity.Session{
		ID: old.ID, User: old.User, Tenant: identity.AEVION, CreatedAt: old.CreatedAt, LastActive: old.LastActive, From: from, RevokedAt: old.RevokedAt,
	})
}

// from is where a user has asked from, as personal.Keys.From writes it.
func (c *converter) from(user store.ID, address, program string) (string, error) {
	if address == "" && program == "" {
		return "", nil
	}
	text := address + " " + program
	err := c.seal(user, &text)
	return text, err
}

func (c *converter) auditRow(old *oldAuditRow) error {
	from, err := c.from(cmp.Or(old.Actor, old.User), old.IP, old.Agent)
	if err != nil {
		return err
	}
	if err := c.sealReason(old.User, old.Details); err != nil {
		return err
	}
	return put(c, "identity.audit", identity.AuditRow{
		ID: old.ID, Trail: renamedTrail(old.Trail), User: old.User, Actor: old.Actor, Action: old.Action, Details: old.Details,
		From: from, At: old.At, Before: old.Before,
	})
}

func (c *converter) trailEnd(end *trailEnd) error {
	end.Trail = renamedTrail(end.Trail)
	return put(c, "identity.trails", *end)
}

func renamedTrail(old identity.Trail) identity.Trail {
	if old == "qpaynet" {
		return identity.MoneyTrail
	}
	return old
}
