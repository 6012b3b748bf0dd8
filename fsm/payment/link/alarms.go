package link

import (
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

// The kinds of the standing alarms about a link.
const (
	BankLink   = "bank_link"
	BankSilent = "bank_silent"
	BankFile   = "bank_file"
)

// Alarms returns those of all links.
func Alarms(r store.Reader) (alarms []fsm.Alarm) {
	for _, l := range All(r) {
		alarms = append(alarms, l.Alarms(r)...)
	}
	return alarms
}

// Alarms returns at most one of each kind. No reason repeats what the bank has written.
func (l *Link) Alarms(r store.Reader) (alarms []fsm.Alarm) {
	tenant := l.Config.Tenant
	for _, a := range []fsm.Alarm{
		{Kind: BankLink, Node: tenant, Reason: l.whyDown(r)},
		{Kind: BankSilent, Node: tenant, Reason: l.whySilent(r)},
		{Kind: BankFile, Node: tenant, Reason: l.whatWaits(r)},
	} {
		if a.Reason != "" {
			a.Reason += "; see coffer payment link status --ledger " + tenant
			alarms = append(alarms, a)
		}
	}
	return alarms
}

// WhyHalted says why the link has stopped by itself. It is empty if it runs, or if a person has stopped it.
func (l *Link) WhyHalted(r store.Reader) string {
	switch {
	case l.StartedAt == 0 || l.Running(r):
		return ""
	case l.Unknown != 0:
		return fmt.Sprintf("the link has stopped, because sent/ holds a batch %d that the ledger does not know (unknown_batch)", l.Unknown)
	}
	return "a restore or a recovery has stopped the link"
}

// ExplainHalt is WhyHalted in the words of alarms and of the status. The text of WhyHalted is part of a rejection, and so
// must not change.
func (l *Link) ExplainHalt(r store.Reader) string {
	switch {
	case l.WhyHalted(r) == "":
		return ""
	case l.Unknown != 0:
		return fmt.Sprintf("the bank connection has stopped, because the folder sent/ holds a batch %d that the ledger does not know (unknown_batch)", l.Unknown)
	}
	return "a restore or a recovery has stopped the bank connection"
}

func (l *Link) whyDown(r store.Reader) string {
	switch {
	case !l.Running(r):
		return l.ExplainHalt(r)
	case l.Sending.WrongHostKey || l.Fetching.WrongHostKey:
		return "the SSH host key of the bank's server is not the one that was set with --host-key"
	case l.Sending.Failures >= AlarmAfter:
		return "three attempts in a row to send payout files to the bank have failed"
	case l.Fetching.Failures >= AlarmAfter:
		return "three attempts in a row to fetch files from the bank have failed"
	}
	return ""
}

func (l *Link) whySilent(r store.Reader) string {
	b, known := BatchOf(r, l.Config.Tenant, l.Silence.Batch)
	switch {
	case known && b.unconfirmed() && b.Interrupted():
		return fmt.Sprintf("the upload of batch %d was interrupted, so it is unknown whether the bank has received it", b.Number)
	case known && b.unconfirmed():
		return fmt.Sprintf("batch %d is %s, and the bank has not confirmed it", b.Number, b.Status)
	case l.Silence.Statements && l.Running(r):
		return "no statement has arrived for two banking days"
	}
	return ""
}

func (l *Link) whatWaits(r store.Reader) string {
	counts := map[FileStatus]int{}
	for _, f := range Waiting(r, l.Config.Tenant) {
		counts[f.Status]++
	}
	if len(counts) == 0 {
		return ""
	}
	return fmt.Sprintf("files from the bank are not imported and need a decision: %d held, %d refused", counts[Held], counts[Refused])
}
