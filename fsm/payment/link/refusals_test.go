package link_test

import (
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/store"
)

func on[In, Out any](c fsm.Command[In, Out], who fsm.Actor, code string, prepare func(*linked) In) bank.Refusal {
	return bank.On(c.Name, code, func(b *bank.Bank) error {
		in := prepare(open(b))
		b.As(who)
		return bank.Submit(b, c, in)
	})
}

// empty gives a command no input: once as the kind of actor that may ask, and once as the other.
func empty[In, Out any](c fsm.Command[In, Out], who fsm.Actor, code string) []bank.Refusal {
	as := func(actor fsm.Actor) func(*bank.Bank) error {
		return func(b *bank.Bank) error {
			b.As(actor)
			return bank.Submit(b, c, *new(In))
		}
	}
	other := node
	if who == node {
		other = bank.Root
	}
	return []bank.Refusal{bank.On(c.Name, code, as(who)), bank.On(c.Name, "not_permitted", as(other))}
}

func TestEveryRefusalIsReached(t *testing.T) {
	const missing, changed, invalid, state = "link_not_found", "link_changed", "invalid_link", "invalid_batch_state"
	root := bank.Root
	cases := slices.Concat(
		empty(link.Set, root, invalid), empty(link.Start, root, missing), empty(link.Stop, root, missing), empty(link.Run, root, missing),
		empty(link.Accept, root, missing), empty(link.Resend, root, missing), empty(link.WriteOut, root, missing), empty(link.Confirm, root, missing),
		empty(link.NoteCopy, root, missing), empty(link.Halt, node, changed), empty(link.RecordAttempt, node, changed), empty(link.RecordBacklog, node, changed),
		empty(link.MakeBatch, node, changed), empty(link.BeginSending, node, changed),
		empty(link.BeginUpload, node, changed), empty(link.CancelUpload, node, missing), empty(link.RetryUpload, node, missing), empty(link.Dismiss, root, missing),
		[]bank.Refusal{
			on(link.Recheck, node, missing, func(*linked) link.Numbered { return link.Numbered{} }),
			bank.On(link.Recheck.Name, "not_permitted", func(b *bank.Bank) error {
				b.Register("ann@example.org")
				return bank.Submit(b, link.Recheck, link.Numbered{})
			}),
		},
		empty(link.FinishSending, node, missing), empty(link.RecordSilence, node, missing), empty(link.RecordImport, node, missing),
	)
	bank.CheckRefusals(t, "link.", append(cases,
		on(link.Start, root, changed, func(*linked) link.Starting { return link.Starting{Tenant: tenant, Revision: 1} }),
		on(link.Start, root, invalid, func(l *linked) link.Starting {
			return link.Starting{Tenant: tenant, Revision: l.ref().Revision, Lost: make([]link.Lost, link.MaxLost+1)}
		}),
		on(link.Start, root, "exports_paused", func(l *linked) link.Starting {
			l.restore()
			return l.starting()
		}),
		on(link.Run, root, "link_stopped", func(l *linked) link.Named {
			fsmtest.Must(l.Machine, link.Stop, named)
			return named
		}),
		on(link.Accept, root, "file_not_held", func(l *linked) link.Acceptance {
			bank.By(l.Bank, node, link.RecordBacklog, link.Backlog{Link: l.ref(), Files: []link.File{{SHA256: hash, Status: link.Refused}}})
			return link.Acceptance{Tenant: tenant, Hash: hash}
		}),
		on(link.Resend, root, state, func(*linked) link.Resending { return again }),
		on(link.Resend, root, changed, func(l *linked) link.Resending {
			l.restore()
			return again
		}),
		on(link.WriteOut, root, state, func(l *linked) link.Numbered {
			bank.By(l.Bank, node, link.BeginSending, l.upload("a"))
			return first
		}),
		on(link.MakeBatch, node, "nothing_to_export", func(l *linked) link.Making { return link.Making{Link: l.ref()} }),
		on(link.BeginSending, node, invalid, func(l *linked) link.Upload { return l.upload("") }),
		on(link.BeginSending, node, state, func(l *linked) link.Upload {
			l.send()
			return l.upload("a")
		}),
		on(link.BeginUpload, node, invalid, func(l *linked) link.Upload { return l.upload("") }),
		on(link.BeginUpload, node, state, func(l *linked) link.Upload {
			bank.By(l.Bank, node, link.BeginUpload, l.upload("a"))
			return l.upload("b")
		}),
		on(link.Dismiss, root, "file_not_waiting", func(*linked) link.Acceptance { return link.Acceptance{Tenant: tenant, Hash: hash} }),
		on(link.RecordAttempt, node, invalid, func(l *linked) link.Attempt { return link.Attempt{Link: l.ref(), Answers: 1} }),
		on(link.RecordBacklog, node, invalid, func(l *linked) link.Backlog {
			return link.Backlog{Link: l.ref(), Files: slices.Repeat([]link.File{{Status: link.Refused}}, link.MaxWaiting+1)}
		}),
		on(link.RecordImport, node, invalid, func(*linked) link.File { return link.File{Tenant: tenant, Status: link.Imported} }),
	))
}

func TestAWrongValueIsNamed(t *testing.T) {
	l := open(bank.New(t, fsmtest.Options{}))
	for want, change := range map[string]func(*link.Config){
		"no bank account":      func(c *link.Config) { c.Tenant = "nobody" },
		"an address":           func(c *link.Config) { c.Send = strings.Repeat("x", link.MaxAddress+1) },
		"--pgp may have":       func(c *link.Config) { c.BankKey = make([]byte, link.MaxBankKey+1) },
		"--trust must be":      func(c *link.Config) { c.Trust = "all" },
		"needs the bank's key": func(c *link.Config) { c.Trust = link.TrustSignature },
		"--every":              func(c *link.Config) { c.Every = store.Second - 1 },
		"--silence":            func(c *link.Config) { c.Silence = link.MaxDuration + 1 },
		"--cutoff":             func(c *link.Config) { c.Calendar.Cutoffs = []int64{86400} },
		"--fetch-only":         func(c *link.Config) { c.FetchOnly = make([]string, link.MaxPatterns+1) },
		"--days":               func(c *link.Config) { c.Calendar.Weekdays = 0 },
		"--closed":             func(c *link.Config) { c.Calendar.Closed = make([]payment.Day, link.MaxClosedDays+1) },
	} {
		wrong := config
		change(&wrong)
		reason, _ := fsmtest.Rejects(l.Machine, link.Set, wrong, link.ErrInvalid).Detail("reason")
		if !strings.Contains(reason.Text, want) {
			t.Errorf("%q lacks %q", reason.Text, want)
		}
	}
}
