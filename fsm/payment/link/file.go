package link

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// ErrNotHeld answers who accepts a file that does not wait for that.
var ErrNotHeld = fsm.Reject(fsm.Conflict, "file_not_held")

// ErrNotWaiting answers who dismisses a file that is neither held nor refused.
var ErrNotWaiting = fsm.Reject(fsm.Conflict, "file_not_waiting")

// MaxWaiting is how many held and refused files a link lists. The others follow as these leave.
const MaxWaiting = 200

// Hash is a SHA-256 in lower-case hexadecimal.
type Hash string

// Valid reports whether h has that form.
func (h Hash) Valid() bool { return len(h) == 64 && strings.Trim(string(h), "0123456789abcdef") == "" }

// FileStatus says what has become of a file from the bank.
type FileStatus string

// The states of a file.
const (
	Held      FileStatus = "held"
	Refused   FileStatus = "refused"
	Accepted  FileStatus = "accepted" // a person has allowed its import; it is listed as held until then
	Imported  FileStatus = "imported"
	Dismissed FileStatus = "dismissed" // a person has decided that it needs no import
)

// File is a file from the bank.
type File struct {
	Tenant string `cbor:"1,keyasint"`
	// SHA256 is that of the decrypted content. A file that could not be decrypted has that of its
	// bytes, and one that could not be read has none.
	SHA256 Hash       `cbor:"2,keyasint,omitempty"`
	Status FileStatus `cbor:"3,keyasint"`
	Name   string     `cbor:"4,keyasint,omitempty"` // encrypted
	Reason string     `cbor:"5,keyasint,omitempty"` // encrypted: why it is refused, or the notes of its import
	At     store.Time `cbor:"6,keyasint,omitempty"` // of its import
	// DebitWaits says that its import has left a debit waiting, which a later status report may explain.
	DebitWaits bool `cbor:"7,keyasint,omitempty"`
	// Preview says what a held file would have booked when it was fetched. It is encrypted.
	Preview string `cbor:"8,keyasint,omitempty" since:"4"`
	// Plan says that line by line. An accepted file has it only if its import is tied to it.
	Plan payment.PlanID `cbor:"9,keyasint,omitempty" since:"5"`
}

func (f *File) fits() bool {
	isUnread := f.Status == Refused && f.SHA256 == ""
	return (isUnread || f.SHA256.Valid()) && max(len(f.Name), len(f.Reason), len(f.Preview)) <= MaxSealed
}

// Backlog is the held and the refused files that wait for a person. It is also the input of RecordBacklog.
type Backlog struct {
	Link  Ref    `cbor:"1,keyasint"`
	Files []File `cbor:"2,keyasint,omitempty"`
}

type fileKey = store.Pair[store.Text, store.Text]

func fileAt(tenant string, h Hash) fileKey { return store.PairOf(store.Text(tenant), store.Text(h)) }

var (
	backlogs = store.NewTable("link.backlogs", func(b *Backlog) store.Text { return store.Text(b.Link.Tenant) }).Since(3)
	files    = store.NewTable("link.files", func(f *File) fileKey { return fileAt(f.Tenant, f.SHA256) }).Since(3)
	imports  = store.AddIndex(files, "imported", func(f *File) (store.Pair[store.Text, store.Newest], bool) {
		return store.PairOf(store.Text(f.Tenant), store.Newest(f.At)), f.Status == Imported
	})
)

// StatusOf says whether a content is Accepted, Imported or Dismissed. It is empty for any other.
func StatusOf(r store.Reader, tenant string, h Hash) FileStatus {
	f, _ := files.Get(r, fileAt(tenant, h))
	return f.Status
}

// AgreedPlan returns the plan to which the import of an accepted content is tied, if there is one.
func AgreedPlan(r store.Reader, tenant string, h Hash) payment.PlanID {
	f, _ := files.Get(r, fileAt(tenant, h))
	return f.Plan
}

// WaitingFile returns a content that is held or refused. It is zero for any other.
func WaitingFile(r store.Reader, c Acceptance) File {
	for _, f := range Waiting(r, c.Tenant) {
		if f.SHA256 == c.Hash {
			return f
		}
	}
	return File{}
}

// LatestImports returns up to so many imported files, the newest first.
func LatestImports(r store.Reader, tenant string, most int) []File {
	latest, _ := store.Collect(imports.Scan(r, store.Text(tenant), nil), most)
	return latest
}

// Waiting lists the files that are held or refused.
func Waiting(r store.Reader, tenant string) []File {
	b, _ := backlogs.Get(r, store.Text(tenant))
	return slices.DeleteFunc(slices.Clone(b.Files), func(f File) bool { return StatusOf(r, tenant, f.SHA256).IsFinal() })
}

// IsFinal reports whether a file needs nobody any more.
func (s FileStatus) IsFinal() bool { return s == Imported || s == Dismissed }

// RecordBacklog replaces the list of the files that wait.
var RecordBacklog = fsm.Command[Backlog, fsm.Nothing]{Name: "link.record_backlog/1", Since: 3, Rejects: ofWork.And(ErrInvalid)}

func recordBacklog(ctx *fsm.Context, c Backlog) (fsm.Nothing, error) {
	if _, err := workOn(ctx, c.Link); err != nil {
		return fsm.Nothing{}, err
	}
	isUnfit := func(f File) bool { return !f.fits() || f.Status != Held && f.Status != Refused }
	if len(c.Files) > MaxWaiting || slices.ContainsFunc(c.Files, isUnfit) {
		return fsm.Nothing{}, Invalid("a backlog has up to %d held or refused files", MaxWaiting)
	}
	backlogs.Put(ctx, c)
	return fsm.Nothing{}, nil
}

// Acceptance is the input of Accept and Dismiss.
type Acceptance struct {
	Tenant string `cbor:"1,keyasint"`
	Hash   Hash   `cbor:"2,keyasint"`
}

// Accept allows the import of exactly one content that is held, and asks for a fetch.
var Accept = fsm.Command[Acceptance, Link]{
	Name: "link.accept/1", Since: 3, Rejects: ofLink.And(ErrNotHeld),
	Words: fsm.Words{
		RequestTitle: "Acceptance of a bank file",
		Act:          "accept the bank’s file {Hash} for {Tenant}",
		Button:       "Accept the file",
		Warning:      "The bank connection imports the file the next time it fetches files. The file’s credits are then booked and can be spent.",
		Group:        "money",
	},
	Guard: fsm.Guard[Acceptance]{
		Operators: fsm.Always[Acceptance],
		Roles:     []string{identity.Treasurer},
		Staff:     waitingFileRule,
	},
}

func waitingFileRule(r store.Reader, _ string, c Acceptance) (fsm.Rule, error) {
	rule := fsm.Rule{Subject: payment.FileSubject(c.Tenant, string(c.Hash))}
	isListed := slices.ContainsFunc(Waiting(r, c.Tenant), func(f File) bool { return f.SHA256 == c.Hash })
	if !isListed || StatusOf(r, c.Tenant, c.Hash) == Accepted {
		return rule, ErrNotWaiting
	}
	return rule, nil
}

func accept(ctx *fsm.Context, c Acceptance) (Link, error) {
	l, err := linkFor(ctx, fsm.Operator, c.Tenant)
	if err != nil {
		return Link{}, err
	}
	isMeant := func(f File) bool { return f.SHA256 == c.Hash && f.Status == Held }
	waiting := Waiting(ctx, c.Tenant)
	at := slices.IndexFunc(waiting, isMeant)
	if at < 0 {
		return Link{}, ErrNotHeld
	}
	accepted := File{Tenant: c.Tenant, SHA256: c.Hash, Status: Accepted}
	byTwo := ctx.Approver != "" || settings.DualControl.Of(ctx)
	if byTwo && !legacyAcceptsAnyPlan(ctx) {
		accepted.Plan = waiting[at].Plan
	}
	// An operator who repeats an acceptance does not free the file from its plan.
	accepted.Plan = cmp.Or(AgreedPlan(ctx, c.Tenant, c.Hash), accepted.Plan)
	files.Put(ctx, accepted)
	payment.KeepFileAuthors(ctx, c.Tenant, string(c.Hash))
	l.Fetching.Asked++
	links.Put(ctx, l)
	return l, nil
}

// Dismiss ends the wait of one content that is held or refused, and asks for a fetch, which removes its
// original. It takes two people under dual control, because the file may state money that nobody books then.
var Dismiss = fsm.Command[Acceptance, Link]{
	Name: "link.dismiss/1", Since: 4, Rejects: ofLink.And(ErrNotWaiting),
	Words: fsm.Words{
		RequestTitle: "Dismissal of a bank file",
		Act:          "dismiss the bank’s file {Hash} for {Tenant}",
		Button:       "Dismiss the file",
		Warning:      "Nothing in the file is booked, and the bank connection removes the file from the bank’s folder.",
		Grave:        true,
		Group:        "money",
	},
	Guard: fsm.Guard[Acceptance]{
		Operators: fsm.Always[Acceptance],
		Roles:     []string{identity.Treasurer},
		Staff:     waitingFileRule,
	},
}

func dismiss(ctx *fsm.Context, c Acceptance) (Link, error) {
	l, err := linkFor(ctx, fsm.Operator, c.Tenant)
	if err != nil {
		return Link{}, err
	}
	isMeant := func(f File) bool { return f.SHA256 == c.Hash }
	if !c.Hash.Valid() || !slices.ContainsFunc(Waiting(ctx, c.Tenant), isMeant) {
		return Link{}, ErrNotWaiting
	}
	files.Put(ctx, File{Tenant: c.Tenant, SHA256: c.Hash, Status: Dismissed})
	l.Fetching.Asked++
	links.Put(ctx, l)
	return l, nil
}

// RecordImport says that all of a file is in the books, so that its original may be removed.
var RecordImport = fsm.Command[File, fsm.Nothing]{Name: "link.record_import/1", Since: 3, Rejects: ofLink.And(ErrInvalid)}

func recordImport(ctx *fsm.Context, f File) (fsm.Nothing, error) {
	if _, err := linkFor(ctx, fsm.Node, f.Tenant); err != nil {
		return fsm.Nothing{}, err
	}
	if f.Status != Imported || !f.fits() {
		return fsm.Nothing{}, Invalid("an imported file needs a hash, and texts within their limits")
	}
	if StatusOf(ctx, f.Tenant, f.SHA256) != Imported {
		f.At = ctx.Now
		f.Plan = AgreedPlan(ctx, f.Tenant, f.SHA256)
		files.Put(ctx, f)
	}
	return fsm.Nothing{}, nil
}
