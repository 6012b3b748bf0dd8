package api

import (
	"io"
	"mime"
	"net/http"
)

// Flow is a result of any length that is written while it is made. Browsers save it, and run nothing of it.
type Flow struct {
	Media string
	Name  string // of the file; without one it is an answer that a browser shows
	Write func(io.Writer) error
}

// Respond streams the file. A failure halfway cuts the connection, so that no client takes it for whole.
func (f Flow) Respond(c *Call, w http.ResponseWriter) error {
	h := w.Header()
	h.Set(headerContentType, f.Media)
	if f.Name != "" {
		h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": f.Name}))
	}
	h.Set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'; sandbox")
	if c.request.Method == http.MethodHead {
		return nil
	}
	clearWriteTimeout(w)
	defer setWriteTimeout(w, archiveStall)
	err := f.Write(pusher{w})
	if err != nil && c.sent {
		c.cause = err
		panic(http.ErrAbortHandler)
	}
	if err != nil {
		h.Del("Content-Disposition")
	}
	return err
}

// Answer writes a result as JSON unless it has a Flow. It is for the Respond of results with several formats.
func (f Flow) Answer(c *Call, w http.ResponseWriter, result any) error {
	if f.Write != nil {
		return f.Respond(c, w)
	}
	body, err := c.JSON(result)
	if err != nil {
		return err
	}
	setWriteTimeout(w, archiveStall) // The result may have taken long to make.
	return Content{Media: mediaJSON[0], Body: body}.Respond(c, w)
}
