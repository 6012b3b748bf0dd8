package api

import (
	"io"
	"mime"
	"net/http"
)

// Flow is a response of any length that is streamed while it is being generated. Its Content-Security-Policy keeps a
// browser from running anything in it.
type Flow struct {
	Media string
	Name  string // the file name for the download; if it is empty, a browser displays the response
	Write func(io.Writer) error
}

// Respond streams the file. If Write fails after the response has begun, Respond aborts the connection, so that no client
// mistakes the partial file for a complete one.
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

// Answer streams the Flow if it has a Write function, and otherwise sends result as JSON. It is a helper for the Respond
// method of a result that is available in several formats.
func (f Flow) Answer(c *Call, w http.ResponseWriter, result any) error {
	if f.Write != nil {
		return f.Respond(c, w)
	}
	body, err := c.JSON(result)
	if err != nil {
		return err
	}
	setWriteTimeout(w, archiveStall) // Computing the result may have used up the earlier write deadline.
	return Content{Media: mediaJSON[0], Body: body}.Respond(c, w)
}
