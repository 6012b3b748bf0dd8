package admin

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"io"
	"net/http"
	"time"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/service/bank/bankimport"
)

type importRequest struct {
	tenantOf
	File    string `json:"file" doc:"A file from the bank in base64: not every bank writes UTF-8"`
	Columns string `json:"columns,omitempty" validate:"max=2000" doc:"Names the columns of a bank's own CSV"`

	OnlyMain bool `json:"onlyMain,omitzero" doc:"A tenant that is a ledger's name means only its main bank account. Otherwise the file says which ones it is for"`
}

func (in *importRequest) reach() bankimport.Reach {
	if in.OnlyMain || payment.LedgerOf(in.Tenant) != in.Tenant {
		return bankimport.OneAccount
	}
	return bankimport.WholeLedger
}

// Imported counts what was new in a file, and what was known.
type Imported = bankimport.Result

func (a *area) importFile(c *api.Call, in importRequest) (Imported, error) {
	data, err := base64.StdEncoding.DecodeString(in.File)
	if err != nil {
		return Imported{}, api.Invalid("file", "must be base64")
	}
	return a.take(c, in, bytes.NewReader(data), nil)
}

func (a *area) take(c *api.Call, in importRequest, file io.Reader, progress func(done, all int)) (Imported, error) {
	if err := c.Read(in.checkBank); err != nil {
		return Imported{}, err
	}
	importer := bankimport.Importer{Reader: a.Personal.Reader, Proposer: a.Proposer, Personal: a.Personal, Screener: a.Screener}
	return importer.Import(c.Context, bankimport.Request{ // the call itself has a deadline
		Origin: c.Origin(), Tenant: in.Tenant, Reach: in.reach(), File: bankimport.ContentOf(file, a.Personal), Columns: in.Columns, Progress: progress,
	})
}

// ImportEvent is one line of the answer to an upload. The last has Result or Failed.
type ImportEvent struct {
	Done   int       `json:"done,omitzero"`
	All    int       `json:"all,omitzero"`
	Result *Imported `json:"result,omitzero"`
	Failed string    `json:"failed,omitempty"` // why the import has stopped between two steps
}

// uploadPatience is how long a client may take to send a file, and to take one line of the answer.
const uploadPatience = 10 * time.Minute

// uploadRoute takes the bytes of a file as the body, so that a large one is never held whole.
func (a *area) uploadRoute() api.Route {
	return api.Unbound(http.MethodPost, "/payments/upload", func(_ *api.Call, r *http.Request) (api.Responder, error) {
		query := r.URL.Query()
		return upload{a, importRequest{tenantOf: tenantOf{query.Get("tenant")}, Columns: query.Get("columns"), OnlyMain: query.Get("onlyMain") == "true"}, r.Body}, nil
	}, api.Spec{
		Summary: "Import a file of any size, with progress", Auth: api.Require(operator), Hidden: true,
		BodyLimit: maxCopyBytes, Rejections: bankimport.Rejections.And(holderRejections...), Words: outcomeCodes,
	})
}

type upload struct {
	*area
	request importRequest
	file    io.Reader
}

// Respond answers lines of JSON. A file that takes one step has no progress, so its refusal is an
// ordinary problem.
func (u upload) Respond(c *api.Call, w http.ResponseWriter) error {
	connection, begun := http.NewResponseController(w), false
	_ = connection.SetReadDeadline(time.Now().Add(uploadPatience)) // a connection without deadlines has none to put off
	tell := func(e ImportEvent) error {
		w.Header().Set("Content-Type", "application/x-ndjson")
		begun, _ = true, connection.SetWriteDeadline(time.Now().Add(uploadPatience))
		if err := json.NewEncoder(w).Encode(e); err != nil {
			return err
		}
		return connection.Flush()
	}
	done, err := u.take(c, u.request, u.file, func(done, all int) {
		if done < all {
			_ = tell(ImportEvent{Done: done, All: all}) // a client that has left ends the call
		}
	})
	switch refusal, refused := fsm.AsRejection(err); {
	case err == nil:
		return tell(ImportEvent{Result: &done})
	case !begun:
		_ = connection.SetWriteDeadline(time.Now().Add(uploadPatience))
		return err
	case refused:
		return tell(ImportEvent{Failed: refusal.Code})
	}
	u.Logger.Warn("an import has stopped", "err", err)
	return tell(ImportEvent{Failed: api.ProblemOf(err, true).Code})
}
