package alarm

import (
	"context"
	"slices"
	"strings"
	"time"

	"coffer/fsm"
)

const (
	// maxNotice is how long before its end a credential raises the alarm, at most.
	maxNotice = 30 * 24 * time.Hour
	// expiryInterval is the pause between two looks at all credentials.
	expiryInterval = 10 * time.Second
)

// Credential is a certificate, a key or a token that expires.
type Credential struct {
	// Name is short and has no spaces, such as "api-certificate". The alarm is about OWNER/NAME.
	Name string
	// Tenant is the owner of a credential that is the same on all nodes. It is empty for one of this node.
	Tenant string
	// What describes the credential in the reason of the alarm, such as "the certificate of the API".
	What string
	// Issued may be zero if it is not known.
	Issued, Expires time.Time
	// Failure says that the credential does not work now, so that the node could not start again. It
	// raises the alarm restart_blocked in place of expiring.
	Failure error
	// Signs says that the credential is no condition of a start, but signs checkpoints. Its Failure raises not_signing.
	Signs bool
}

// Notice is how long before its end a credential raises the alarm: 30 days, or a quarter of its lifetime
// if that is shorter. Tools that renew a credential do so while a third of its lifetime is left, so they raise no alarm.
func (c Credential) Notice() time.Duration {
	if c.Issued.IsZero() {
		return maxNotice
	}
	return min(maxNotice, c.Expires.Sub(c.Issued)/4)
}

// IsDue reports whether the credential needs the alarm at a time.
func (c Credential) IsDue(now time.Time) bool {
	return c.Failure != nil || c.Expires.Sub(now) <= c.Notice()
}

func (c Credential) alarm(owner string, now time.Time) fsm.Alarm {
	about := owner + "/" + c.Name
	if c.Failure != nil && c.Signs {
		return fsm.Alarm{Kind: fsm.NotSigning, Node: about, Reason: c.Failure.Error()}
	}
	if c.Failure != nil {
		return fsm.Alarm{Kind: fsm.RestartBlocked, Node: about, Reason: "this node would fail to restart; fix this before you stop it: " + c.Failure.Error()}
	}
	return fsm.Alarm{Kind: fsm.Expiring, Node: about, Reason: c.reason(now)}
}

func (c Credential) reason(now time.Time) string {
	end := c.Expires.UTC().Format(time.RFC3339)
	if now.Before(c.Expires) {
		return c.What + " expires at " + end
	}
	return c.What + " expired at " + end
}

// Source lists the credentials of one part of the node. It is called every ten seconds, so it must be quick.
type Source func(ctx context.Context) []Credential

// ExpiryWatcher raises the alarm expiring ahead of the end of each credential, and ends it when that
// has been replaced. Each node watches its own credentials, and the leader also those of tenants.
type ExpiryWatcher struct {
	Alarms  *Raiser
	Sources []Source
	Leads   func() bool
	// Alert logs each alarm once that cannot be raised, for example without a vote or without a leader.
	Alert func(text string, about ...any)
	Clock func() time.Time

	alerted map[string]bool // the texts that were passed to Alert already
}

// Run looks at all credentials until the context ends. The first look comes after one interval,
// so that a node which has just started has found its leader.
func (w *ExpiryWatcher) Run(ctx context.Context) {
	ticker := time.NewTicker(expiryInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			w.Step(ctx)
		}
	}
}

// Step looks once. What fails is tried again at the next step. It must not run twice at once.
func (w *ExpiryWatcher) Step(ctx context.Context) {
	leads := w.Leads()
	due := w.due(ctx, leads)
	owns := func(a fsm.Alarm) bool {
		owner, _, _ := strings.Cut(a.Node, "/")
		isOwn := owner == w.Alarms.NodeID
		// A tenant has no vote, and neither has a former node, which cannot end its alarms any more.
		fallsToLeader := leads && !w.Alarms.Votes(owner)
		isWatched := a.Kind == fsm.Expiring || a.Kind == fsm.RestartBlocked || a.Kind == fsm.NotSigning
		return isWatched && (isOwn || fallsToLeader)
	}
	err := w.Alarms.Sync(ctx, owns, due)
	if err == nil || ctx.Err() != nil {
		return
	}
	alerted := map[string]bool{}
	for _, a := range due {
		text := a.Node + ": " + a.Reason
		if !w.alerted[text] {
			w.Alert(text, "err", err)
		}
		alerted[text] = true
	}
	w.alerted = alerted
}

// NextToExpire returns the credential that ends first, and false if none has an end.
func (w *ExpiryWatcher) NextToExpire(ctx context.Context) (next Credential, found bool) {
	for _, source := range w.Sources {
		for _, c := range source(ctx) {
			if !c.Expires.IsZero() && (!found || c.Expires.Before(next.Expires)) {
				next, found = c, true
			}
		}
	}
	return next, found
}

// Unraised returns the alarms that are due, and that the next Step would raise if this node has a vote.
func (w *ExpiryWatcher) Unraised(ctx context.Context) []fsm.Alarm {
	return slices.DeleteFunc(w.due(ctx, w.Leads()), func(a fsm.Alarm) bool { return w.Alarms.IsRaised(a.Kind, a.Node) })
}

// due returns the alarms that the credentials need now.
func (w *ExpiryWatcher) due(ctx context.Context, leads bool) (alarms []fsm.Alarm) {
	now := w.Clock()
	for _, source := range w.Sources {
		for _, c := range source(ctx) {
			isShared := c.Tenant != ""
			if !c.IsDue(now) || isShared && !leads {
				continue
			}
			owner := w.Alarms.NodeID
			if isShared {
				owner = c.Tenant
			}
			alarms = append(alarms, c.alarm(owner, now))
		}
	}
	return alarms
}
