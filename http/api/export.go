package api

import (
	"context"
	"io"
	"net/http"
	"time"

	"coffer/fsm"
)

// TarMedia is the media type of an Archive.
const TarMedia = "application/x-tar"

// ErrUnsigned says that no snapshot can be signed now; its field reason says why.
var ErrUnsigned = fsm.Reject(fsm.Conflict, "snapshot_unsigned")

// Exporter writes a snapshot of the ledger. The context bounds the wait for it, not the writing.
type Exporter func(ctx context.Context, options ExportOptions, to io.Writer) error

// ExportOptions say which snapshot is wanted.
type ExportOptions struct {
	Witnesses int // who must have cosigned its checkpoint
}

// ExportQuery asks for a snapshot.
type ExportQuery struct {
	Witnesses int `query:"witnesses" validate:"min=0,max=16" doc:"Cosignatures that the checkpoint must have"`
}

// Archive is a result of any length: a snapshot of the ledger as tar.
type Archive struct {
	Export  Exporter
	Options ExportOptions
}

// Respond streams the archive. A failure halfway cuts the connection, so that no client takes it for whole.
func (a Archive) Respond(c *Call, w http.ResponseWriter) error {
	w.Header().Set(headerContentType, TarMedia)
	if c.request.Method == http.MethodHead {
		return nil
	}
	clearWriteTimeout(w)
	defer setWriteTimeout(w, archiveStall)
	err := a.Export(c, a.Options, pusher{w})
	if err != nil && c.sent {
		c.cause = err
		panic(http.ErrAbortHandler)
	}
	return err
}

// archiveStall is how long the client of an archive may take nothing.
const archiveStall = 30 * time.Second

// pusher gives a client the whole time again with each write.
type pusher struct{ to http.ResponseWriter }

func (p pusher) Write(part []byte) (int, error) {
	setWriteTimeout(p.to, archiveStall)
	defer clearWriteTimeout(p.to)
	return p.to.Write(part)
}
