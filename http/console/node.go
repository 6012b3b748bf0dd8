package console

import (
	"context"
	"io"
	"time"
	"unicode/utf8"

	"github.com/dustin/go-humanize"

	"coffer/fsm"
	"coffer/fsm/audit/staff"
	"coffer/fsm/ledger"
	"coffer/http/admin"
	"coffer/http/api"
	"coffer/store"
)

// Node is what the node that answers tells of itself, and does for staff.
type Node struct {
	// Health waits for no peer. No view may be open.
	Health func() Health
	// Jobs says how far backup and verification have come.
	Jobs func() Jobs
	// Describe shows the input of a command as JSON.
	Describe func(command string, input []byte) ([]byte, error)

	// Transfer lets another voter lead.
	Transfer func(ctx context.Context, by Requester, node string) error
	// Verify begins to recompute chain and tree, unless that is under way.
	Verify func(ctx context.Context, by Requester) error
	// Backup writes a copy of the state, once the record says who gets it.
	Backup func(ctx context.Context, by Requester, to io.Writer, recipients []string) error
	// Record puts an action into the audit log. After an error, the action must not happen.
	Record func(ctx context.Context, by Requester, note fsm.Note) error
	// Beside starts work that may outlast its request. The context ends when the node stops, which waits for the work.
	Beside func(work func(context.Context))
}

// Requester is who asks something of a node, and why, for the operators' record.
type Requester struct {
	Actor  fsm.Actor
	Reason string
}

// Health is a node, and its peers as they have answered last.
type Health struct {
	admin.Status
	Members []admin.Member // none before they were asked
	Samples []Sample       // of the last hour, oldest first

	StateBytes, Unflushed, LogBudget int64

	Flush Flush // zero before the first
}

// Flush is one write of the state to its file.
type Flush struct {
	At   store.Time
	Took time.Duration
}

// A node keeps one hour of samples.
const (
	SampleStep  = 15 * time.Second
	SamplesKept = int(time.Hour / SampleStep)
)

// Sample is the writes that a node has answered in one step.
type Sample struct {
	At          time.Time // the end of the step
	Leader      string
	Rate        float64 // a second
	Median, P99 float64 // seconds; zero without a write
}

// Jobs is the long work of a node since its start.
type Jobs struct {
	Backup      Job // in bytes
	BackupAt    store.Time
	BackupBytes int64 // of the last complete one
	Schedule    BackupSchedule
	Offsite     Offsite

	Verification Job         // in entries
	Verified     ledger.Scan // what the last one has found
	Unverified   bool        // the last one came to no end
}

// BackupSchedule is how the scheduled backups of a node stand; zero without any.
type BackupSchedule struct {
	Newest, Next store.Time
	Kept         int
	Failed       bool // the last attempt
}

// Job is a step of work under way; none when zero.
type Job struct {
	Step        string
	Began       time.Time
	Done, Total uint64
}

// progress says how much is done, and how long the rest takes at that pace.
func (j Job) progress(doing string, unit func(uint64) string) Progress {
	total := max(j.Total, j.Done) // it may be an estimate
	text := doing + ": " + unit(j.Done) + " of " + unit(total)
	if j.Done > 0 {
		left := time.Since(j.Began).Seconds() * float64(total-j.Done) / float64(j.Done)
		text += ", about " + Count(int(left)+1, "second", "seconds") + " left"
	}
	return Progress{Text: text, Done: j.Done, Total: max(1, total)}
}

func byteSize(n int64) string { return humanize.IBytes(uint64(max(0, n))) }

// withNode leaves out pages about a node where the API runs without one.
func (c *Console) withNode(pages ...Page) []Page {
	if c.Node == nil {
		return nil
	}
	return pages
}

// FromConsole is where an operator asks from who has signed in here.
const FromConsole = staff.FromConsole

var recordedReason = Field{Name: "reason", Label: "Reason", Hint: "The reason is recorded in the audit log, with your name."}

// requester is the reader as an operator. They are no fsm.Actor.Person, so they never count
// for dual control: an account here would be a second identity of one person.
func (v *Visit) requester() (Requester, error) {
	const longest = 500
	by := Requester{fsm.Actor{Kind: fsm.Operator, ID: v.who.ID, From: FromConsole}, v.Request.PostFormValue(recordedReason.Name)}
	if len(by.Reason) > longest || !utf8.ValidString(by.Reason) {
		return by, api.Invalid(recordedReason.Name, "must be a text of at most 500 bytes")
	}
	return by, nil
}

// NotDone says why the node has not done something, and leads back.
func (v *Visit) NotDone(headline, back string, err error) api.Responder {
	return v.Answer(refusalOf(err).Answer.Status, Content{Headline: headline, Blocks: []Block{v.Explain(err), Paragraph(Link(back, "Back"))}})
}
