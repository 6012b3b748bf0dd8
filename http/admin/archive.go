package admin

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"

	"coffer/fsm"
	"coffer/fsm/audit/archive"
	"coffer/http/api"
	"coffer/store"
)

// Archiver is what the node does for its archive.
type Archiver struct {
	Dir string // empty for none
	// CheckDir returns an error unless Dir exists. It gives up on a disk that hangs.
	CheckDir func(context.Context) error
	// Check says for each file why this node cannot read it, or nil.
	Check func(context.Context, []store.ArchiveFile) []error
	// Run archives as far as it is permitted, as an operator. With keep no row leaves the state.
	Run func(ctx context.Context, operator fsm.Origin, keep bool, tell func(ArchiveStep) error) error
}

var errNoArchiveDir = fsm.Reject(fsm.Conflict, "no_archive_dir")

var archiveCodes = api.Codes{
	archive.ErrOpen.Code: {Message: "Nothing was archived."},
	errNoArchiveDir.Code: {Message: "Nothing was archived. The node needs an existing directory as --archive-dir or COFFER_ARCHIVE_DIR:"},
}

func (a *area) archiveRoutes() []api.Route {
	spec := func(summary string, rejections ...*fsm.Rejection) api.Spec {
		return api.Spec{Summary: summary, Auth: api.Require(operator), Version: 2, Rejections: rejections}
	}
	run := spec("Archive what is permitted, and tell each step in a line of JSON", errNoArchiveDir)
	run.Media, run.NoDryRun = []string{linesMedia}, true
	return []api.Route{
		api.Get("/archive", a.archiveFiles, spec("The files of the archive, and how far the next run would go")),
		api.Post("/archive/permit", a.permitArchiving, spec("Let the chain's first entries move to the archive", archive.Permit.Rejects.And(errNoArchiveDir)...)),
		api.Post("/archive/run", a.runArchive, run),
	}
}

// Archive is the archive as the state has it on record.
type Archive struct {
	Dir    string        `json:"dir" doc:"Of this node"`
	Border uint64        `json:"border" doc:"How many of the chain's first entries are sealed and in closed periods"`
	Why    string        `json:"why" doc:"What keeps the next entry out"`
	Files  []ArchiveFile `json:"files"`
	Open   []OpenLedger  `json:"open,omitempty" doc:"All ledgers that keep sealed entries out, in the order of those entries"`
}

// OpenLedger is a ledger that holds the archive back.
type OpenLedger struct {
	Name  string `json:"name"`
	Entry uint64 `json:"entry" doc:"Its first entry in a period that is not closed"`
	Date  string `json:"date" doc:"The value date of that entry"`
}

// ArchiveFile is one file of the archive.
type ArchiveFile struct {
	Name     string `json:"name"`
	Rows     uint64 `json:"rows"`
	Bytes    int64  `json:"bytes"`
	SHA256   string `json:"sha256"`
	Released bool   `json:"released" doc:"All its rows have left state.db"`
	Erased   bool   `json:"erased" doc:"It holds what was erased since, and the next run replaces it"`
	Problem  string `json:"problem,omitempty" doc:"Why this node cannot read it"`
}

func (a *area) archiveFiles(c *api.Call, _ api.Empty) (out Archive, err error) {
	var recorded []store.ArchiveFile
	out.Dir = a.Archiver.Dir
	err = c.Read(func(v *store.View) error {
		out.Border, out.Why = archive.Border(v)
		for _, l := range archive.OpenLedgers(v) {
			out.Open = append(out.Open, OpenLedger{l.Name, l.Entry, l.Day.String()})
		}
		for _, h := range archive.Histories() {
			for f := range h.Journal.ArchiveFiles(v, 0) {
				recorded, out.Files = append(recorded, f), append(out.Files, ArchiveFile{
					Name: f.Name(), Rows: f.End - f.First, Bytes: f.Bytes, SHA256: hex.EncodeToString(f.SHA256[:]), Released: f.End <= h.Journal.First(v), Erased: f.Erased > 0,
				})
			}
		}
		return nil
	})
	if err != nil || len(recorded) == 0 {
		return out, err
	}
	for i, problem := range a.Archiver.Check(c.Request().Context(), recorded) {
		if problem != nil {
			out.Files[i].Problem = problem.Error()
		}
	}
	return out, nil
}

// ArchivePermit names a border.
type ArchivePermit struct {
	Entries int64 `json:"entries" validate:"min=0"`
}

func (a *area) permitArchiving(c *api.Call, in ArchivePermit) (ArchivePermit, error) {
	if err := a.checkArchiveDir(c); err != nil {
		return in, err
	}
	_, err := archive.Permit.Submit(c, a.Proposer, archive.Permission{Entries: uint64(in.Entries)})
	return in, err
}

func (a *area) checkArchiveDir(c *api.Call) error {
	if a.Archiver.Dir == "" {
		return errNoArchiveDir.With(fsm.Text("reason", "it was started without one."))
	}
	err := a.Archiver.CheckDir(c.Request().Context())
	if errors.Is(err, store.ErrHung) {
		return errNoArchiveDir.With(fsm.Text("reason", "the disk of "+a.Archiver.Dir+" does not answer."))
	}
	if err != nil {
		return errNoArchiveDir.With(fsm.Text("reason", a.Archiver.Dir+" is none. Is its disk mounted?"))
	}
	return nil
}

func describeArchiving(p archive.Permission) string {
	return fmt.Sprintf("let the first %d entries of the chain, and the history that is as old, move from state.db to the archive", p.Entries)
}

const linesMedia = "application/x-ndjson"

// ArchiveStep is one line of a run. The last one is ArchiveDone or ArchiveFailed.
type ArchiveStep struct {
	What  string `json:"what"`
	File  string `json:"file,omitempty"`
	Rows  uint64 `json:"rows,omitempty"`
	Bytes int64  `json:"bytes,omitempty"`
	Error string `json:"error,omitempty"`
}

// The ends of a run.
const (
	ArchiveDone   = "done"
	ArchiveFailed = "failed"
)

type archiveRun struct {
	Keep bool `query:"keep" doc:"Write the files, and leave their rows in state.db"`

	area *area
}

func (a *area) runArchive(c *api.Call, in archiveRun) (archiveRun, error) {
	in.area = a
	return in, a.checkArchiveDir(c)
}

// Respond does the run, which ends when its client leaves.
func (r archiveRun) Respond(c *api.Call, w http.ResponseWriter) error {
	w.Header().Set("Content-Type", linesMedia)
	lines := json.NewEncoder(NewBackupWriter(w, 0))
	tell := func(step ArchiveStep) error {
		return errors.Join(lines.Encode(step), http.NewResponseController(w).Flush())
	}
	err := r.area.Archiver.Run(c.Request().Context(), c.Origin(), r.Keep, tell)
	r.area.note(c, "archive", "history of closed periods", err)
	if err != nil {
		return tell(ArchiveStep{What: ArchiveFailed, Error: err.Error()})
	}
	return tell(ArchiveStep{What: ArchiveDone})
}
