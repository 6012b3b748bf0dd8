package http

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/pprof"
	"time"

	"coffer/fsm"
	"coffer/http/admin"
	"coffer/http/api"
	"coffer/store"
)

// AdminOptions are what the admin listener needs from its node.
type AdminOptions struct {
	Reader  fsm.Reader
	Deps    admin.Deps
	Epoch   func() uint32
	Reasons func(Role) []string
	Metrics http.Handler
	// Backup writes a hot copy of the state.
	Backup func(ctx context.Context, to io.Writer, order admin.BackupOrder) (admin.BackupMade, error)
	// Stall is how long a client of a backup may take nothing; 30 s when zero.
	Stall time.Duration
	// Profiles serves Go profiles below /debug/pprof/.
	Profiles bool
	Logger   *slog.Logger
	Fatal    func(error)
}

// NewAdmin makes the handler of the admin listener.
func NewAdmin(o AdminOptions) (http.Handler, error) {
	o.Deps.Canonical, o.Deps.Hide = Canonical, Hide
	mux, err := api.NewMux(api.Options{
		Surfaces: []api.Surface{admin.Surface(o.Deps)}, Reader: o.Reader, Reason: o.Deps.Personal.Reason, Epoch: o.Epoch,
		Authorise: func(*store.View, *fsm.Actor, *api.Route) error { return nil },
		Logger:    o.Logger, Fatal: o.Fatal,
	})
	if err != nil {
		return nil, err
	}
	all := http.NewServeMux()
	all.Handle("/livez", Health(o.Reasons))
	all.Handle("/readyz", Health(o.Reasons))
	all.Handle("/metrics", o.Metrics)
	all.HandleFunc("GET /admin/v1/backup", o.backup)
	all.Handle("/", mux)
	if o.Profiles {
		all.HandleFunc("/debug/pprof/", pprof.Index)
		all.HandleFunc("/debug/pprof/profile", pprof.Profile)
		all.HandleFunc("/debug/pprof/trace", pprof.Trace)
	}
	return all, nil
}

// backup streams a container. A client must throw away what comes without the
// trailer: the status is sent before the copy has ended.
func (o *AdminOptions) backup(w http.ResponseWriter, r *http.Request) {
	const trailer = "Coffer-Backup-Sha256"
	who, err := o.Deps.Identify(r)
	if err != nil {
		o.refuseBackup(w, err)
		return
	}
	started := admin.NewBackupWriter(w, o.Stall)
	w.Header().Set("Content-Type", "application/octet-stream")
	w.Header().Set("Trailer", trailer)
	made, err := o.Backup(r.Context(), started, admin.BackupOrderOf(r.URL.Query()))
	if started.Begun { // it has left the node
		o.Deps.Note(r.Context(), who, r.Header.Get(api.HeaderReason), "backup", made.About(), err)
		err = errors.Join(err, started.Extend())
	}
	switch {
	case err == nil:
		w.Header().Set(trailer, made.SHA256)
	case !started.Begun:
		w.Header().Del("Trailer")
		o.refuseBackup(w, err)
	default:
		o.Logger.Error("backup failed", "err", err)
		panic(http.ErrAbortHandler) // the client sees that the stream was cut
	}
}

// refuseBackup answers before anything was written. What no operator has caused
// is logged and not told.
func (o *AdminOptions) refuseBackup(w http.ResponseWriter, err error) {
	status, problem := http.StatusInternalServerError, map[string]any{"code": api.CodeInternal, "title": "The backup was not made."}
	problem["type"] = api.ProblemType(api.CodeInternal)
	var known *api.Problem
	if refusal, ok := fsm.AsRejection(err); ok || errors.As(err, &known) {
		if ok {
			known = api.ProblemOf(refusal, false)
		}
		status = http.StatusConflict
		if known.Kind == fsm.Invalid {
			status = http.StatusUnprocessableEntity
		}
		if known.Code == admin.ErrOperator.Code {
			status = http.StatusBadRequest
		}
		problem["code"] = known.Code
		problem["type"] = api.ProblemType(known.Code)
		for _, f := range known.Fields {
			problem[f.Name] = f.Value
		}
	} else {
		o.Logger.Error("backup failed", "err", err)
	}
	problem["status"] = status
	w.Header().Set("Content-Type", api.ProblemDetailsMedia)
	w.WriteHeader(status)
	if err := json.NewEncoder(w).Encode(problem); err != nil {
		o.Logger.Warn("a refusal was not sent", "err", err)
	}
}
