package tasks

import (
	"errors"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"time"

	"coffer/http/api"
	"coffer/http/console"
)

const (
	// uploadTimeout is how long a browser may take to send a form with files, and the node to read them.
	uploadTimeout = 10 * time.Minute
	// FormOverhead is what a form with files may have beside their bytes.
	FormOverhead  = 64 << 10
	maxFieldBytes = 2000
	maxParts      = 32
)

// Upload is a form with files, which is read as it arrives. Its fields come before its files.
type Upload struct {
	Fields url.Values // those that have been read
	parts  *multipart.Reader
	count  int
}

// AnswerUpload is the answer of a console.Page.Do whose form has files. It gives the work more time than other requests have.
func AnswerUpload(v *console.Visit, work func(*Upload) api.Responder) (api.Responder, error) {
	parts, err := v.Request.MultipartReader()
	if err != nil {
		return nil, api.Invalid("file", "is required")
	}
	return AnswerSlowly(v, func() api.Responder { return work(&Upload{Fields: url.Values{}, parts: parts}) }), nil
}

// AnswerSlowly gives the work for an answer as much time as an upload has. The work ends with console.Visit.AnswerLate.
func AnswerSlowly(v *console.Visit, work func() api.Responder) api.Responder {
	return console.ResponderFunc(func(w http.ResponseWriter) error {
		connection, until := http.NewResponseController(w), time.Now().Add(uploadTimeout)
		_ = errors.Join(connection.SetReadDeadline(until), connection.SetWriteDeadline(until)) // A connection without deadlines has none to put off.
		return work().Respond(v.Call, w)
	})
}

// NextFile reads the fields up to the next file. Its error is io.EOF at the end of the form.
func (u *Upload) NextFile() (*multipart.Part, error) {
	for ; u.count < maxParts; u.count++ {
		part, err := u.parts.NextPart()
		if err != nil {
			return nil, err
		}
		if part.FormName() == "file" {
			u.count++
			return part, nil
		}
		text, _ := io.ReadAll(io.LimitReader(part, maxFieldBytes)) // A broken form fails at its next part.
		u.Fields.Set(part.FormName(), string(text))
	}
	return nil, api.Invalid("form", "has too many fields or files")
}

// Refill returns a form with what was typed into it. A browser does not let a page choose the files again.
func (u *Upload) Refill(form console.Form) console.Form {
	for i := range form.Fields {
		if f := &form.Fields[i]; f.Type != "file" {
			f.Value = u.Fields.Get(f.Name)
		}
	}
	return form
}
