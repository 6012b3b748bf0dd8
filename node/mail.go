package node

import (
	"context"
	"time"

	"coffer/fsm/outbox"
	"coffer/fsm/settings"
	"coffer/node/task"
	"coffer/store"
	"coffer/store/visible"
)

// mailIsOff tells that customers wait for mails in vain. Developers read them here.
func (n *Node) mailIsOff() bool { return n.config.Mail == nil && n.config.Mode == settings.Production }

// newsPause is how long notices wait for more to come before a mail sums them up.
// Developers want to see it.
func (n *Node) newsPause() time.Duration {
	if n.config.Mode == settings.Production {
		return 5 * time.Minute
	}
	return time.Second
}

// logMail says at the start what keeps mails from their readers.
func (n *Node) logMail() {
	if n.mailIsOff() {
		n.logger.Warn("mail is off: SMTP_HOST is not set")
	}
	v := n.db.Latest()
	defer v.Close()
	if settings.Frontend(v) == "" && n.config.Mode == settings.Production {
		n.logger.Warn("links lead to this node's own address: neither FRONTEND_URL nor PUBLIC_BACKEND_URL is set", "url", n.url)
	}
}

// printPause follows each printed mail, so that of a flood only the latest are written out.
const printPause = 10 * store.Millisecond

// printMails shows a developer the mails that are written while this node leads.
func (n *Node) printMails() task.Task {
	begun, pausedUntil := false, store.Time(0)
	return task.Task{
		Name: "print mails",
		Next: func(r store.Reader, now store.Time) (store.Time, bool) {
			if !begun {
				n.printed.Store(outbox.Mails(r))
				begun = true
			}
			return max(now, pausedUntil), outbox.Mails(r) > n.printed.Load()
		},
		Pass: func(ctx context.Context, _ task.Lead) error {
			latest, next, err := n.office.Latest(ctx, n.printed.Load())
			if err != nil {
				return err
			}
			for i := range latest {
				visible.Fprintln(n.config.Terminal, latest[len(latest)-1-i])
			}
			n.printed.Store(next)
			pausedUntil = store.TimeOf(n.Now()).Add(int64(len(latest)) * printPause)
			return nil
		},
	}
}

// mailPatience bounds awaitMails, since other clients may keep causing mails.
const mailPatience = 10 * time.Second

// awaitMails returns when the terminal shows the mails about all that has happened so far.
func (n *Node) awaitMails(ctx context.Context) {
	pending := func() bool {
		v := n.db.Latest()
		defer v.Close()
		_, news := outbox.NewsSince(v)
		return news || outbox.Mails(v) > n.printed.Load()
	}
	for end := time.Now().Add(mailPatience); n.config.Terminal != nil && ctx.Err() == nil && time.Now().Before(end) && pending(); {
		time.Sleep(20 * time.Millisecond)
	}
}
