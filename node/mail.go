package node

import (
	"context"
	"fmt"
	"time"

	"coffer/fsm/outbox"
	"coffer/fsm/settings"
	"coffer/node/task"
	"coffer/store"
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
	printed, begun, pausedUntil := uint64(0), false, store.Time(0)
	return task.Task{
		Name: "print mails",
		Next: func(r store.Reader, now store.Time) (store.Time, bool) {
			if !begun {
				printed, begun = outbox.Mails(r), true
			}
			return max(now, pausedUntil), outbox.Mails(r) > printed
		},
		Pass: func(ctx context.Context, _ task.Lead) error {
			latest, next, err := n.office.Latest(ctx, printed)
			if err != nil {
				return err
			}
			for i := range latest {
				fmt.Fprintln(n.config.Terminal, latest[len(latest)-1-i])
			}
			printed, pausedUntil = next, store.TimeOf(time.Now()).Add(int64(len(latest))*printPause)
			return nil
		},
	}
}
