package operator

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/store"
)

// MayBeAsker tells that an operator cannot be told from who has made an entry. A token and
// an account of the console may be one person's, so both have to be of one kind.
func MayBeAsker(r store.Reader, who fsm.Actor, w approval.Wish) bool {
	if settings.Mode.Of(r) == settings.Development && !settings.FourEyes.Of(r) {
		return false // a developer plays both
	}
	return w.MayBeAuthor(r, store.ID(who.ID))
}

// checkApart refuses an approval under what may be the asker's other name. The command
// refuses the same name, on the record.
func checkApart(c *api.Call, entry store.ID) error {
	return c.Read(func(v *store.View) error {
		w, _ := approval.Get(v, identity.Qash, entry)
		if w.Status == approval.Waiting && string(w.AskedBy) != c.Actor().ID && MayBeAsker(v, c.Actor(), w) {
			return identity.ErrSecondPerson
		}
		return nil
	})
}
