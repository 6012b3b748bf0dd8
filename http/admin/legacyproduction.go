package admin

import (
	"math"
	"slices"
	"time"

	"coffer/fsm/settings"
)

// formerDevelopment tells the operator if an earlier release has put production's books into development mode.
func (u upgrade) formerDevelopment() []Notice {
	changes := settings.History(u.view, math.MaxInt)
	at := slices.IndexFunc(changes, func(c settings.Changed) bool { return c.Name == settings.Mode.Name && c.After != settings.Production })
	if at < 0 || !settings.BeganInProduction(u.view) {
		return nil
	}
	return attention(true, "former-development", "These books began in production, but entered development mode at "+changes[at].At.Std().UTC().Format(time.RFC3339)+
		". Review the audit log and the entries from that time for unpaid deposits, new roles and a moved clock. From now on they cannot enter that mode.")
}
