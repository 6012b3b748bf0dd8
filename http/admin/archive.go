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
	"coffer/fsm/ledger"
	"coffer/http/api"
	"coffer/ledgerchain"
	"coffer/store"
)

// Archiver holds the node's archive operations, which the archive routes call.
type Archiver struct {
	Dir string // the archive directory, or empty if the node has none
	// CheckDir returns an error unless Dir exists. If the disk hangs, it gives up instead of blocking.
	CheckDir func(context.Context) error
	// Check returns one result for each file: the reason why this node cannot read the file, or nil if it can.
	Check func(context.Context, []store.ArchiveFile) []error
	// Run archives as much history as has been permitted, on behalf of operator, and reports each step to tell. If keep is
	// true, it writes the files but removes no row from the state.
	Run func(ctx context.Context, operator fsm.Origin, keep bool, tell func(ArchiveStep) error) error
}

var errNoArchiveDir = fsm.Reject(fsm.Conflict, "no_archive_dir")

var archiveCodes = api.Codes{
	archive.ErrOpen.Code: {Message: "Nothing was archived."},
	errNoArchiveDir.Code: {Message: "Nothing was archived, because the node has no usable archive directory. Start the node with an existing directory as --archive-dir or COFFER_ARCHIVE_DIR."},
}

func (a *area) archiveRoutes() []api.Route {
	spec := func(summary string, rejections ...*fsm.Rejection) api.Spec {
		return api.Spec{Summary: summary, Auth: api.Require(operator), Rejections: rejections}
	}
	run := spec("Archive what is permitted, and tell each step in a line of JSON", errNoArchiveDir)
	run.Media, run.NoDryRun = []string{linesMedia}, true
	return []api.Route{
		api.Get("/archive", a.archiveFiles, spec("The files of the archive, and how far the next run would go")),
		api.Post("/archive/permit", a.permitArchiving, spec("Let the chain's first entries move to the archive", archive.Permit.Rejects.And(errNoArchiveDir)...)),
		api.Post("/archive/run", a.runArchive, run),
	}
}

// Archive describes the archive, as it is recorded in the state.
type Archive struct {
	Dir    string        `json:"dir" doc:"Of this node"`
	Border uint64        `json:"border" doc:"How many of the chain's first entries are sealed and in closed periods"`
	Why    string        `json:"why" doc:"What keeps the next entry out"`
	Files  []ArchiveFile `json:"files"`
	Open   []OpenLedger  `json:"open,omitempty" doc:"All ledgers that keep sealed entries out, in the order of those entries"`
}

// OpenLedger is a ledger with sealed entries in a period that is not closed yet. Archiving cannot go past the first such entry.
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
		if seal, exists := ledger.LatestSeal(v); exists && out.Border == seal.Size && ledgerchain.Size(v) <= seal.Size+1 { // No seal covers itself.
			out.Why = "All entries are sealed and in closed periods. The newest ones stay in state.db until later ones fill their unit of 256 rows."
		}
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

// ArchivePermit says how many entries, counted from the start of the hash chain, may move to the archive.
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
		return errNoArchiveDir.With(fsm.Text("reason", "the disk of "+a.Archiver.Dir+" does not respond."))
	}
	if err != nil {
		return errNoArchiveDir.With(fsm.Text("reason", a.Archiver.Dir+" is missing or is not a directory, so check that its disk is mounted."))
	}
	return nil
}

func describeArchiving(p archive.Permission) string {
	return fmt.Sprintf("allow the oldest %d entries of the hash chain, and the history of the same period, to be moved from the database (state.db) to the archive directory", p.Entries)
}

const linesMedia = "application/x-ndjson"

// ArchiveStep is one JSON line in the response that streams an archive run. In the last line, What is ArchiveDone or
// ArchiveFailed.
type ArchiveStep struct {
	What  string `json:"what"`
	File  string `json:"file,omitempty"`
	Rows  uint64 `json:"rows,omitempty"`
	Bytes int64  `json:"bytes,omitempty"`
	Error string `json:"error,omitempty"`
}

// These are the values of ArchiveStep.What in the last line of a run.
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

// Respond performs the archive run, and streams its steps. The run is cancelled if the client disconnects.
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
