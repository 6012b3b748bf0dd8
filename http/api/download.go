package api

import (
	"mime"
	"net/http"
	"path"
	"slices"
	"strings"
)

// Download is a result of bytes that somebody else has handed in. Browsers save it, and
// run nothing of it.
type Download struct {
	Content
	Name string // of the file
}

// extensions are those of the media that people hand in, the usual one first.
var extensions = map[string][]string{
	"application/pdf": {".pdf"},
	"image/jpeg":      {".jpg", ".jpeg"},
	"image/png":       {".png"},
}

// savedName ends as the media type says. A desktop opens a file by its name, and would run
// an invoice.bat that begins like a PDF.
func (d Download) savedName() string {
	fitting, known := extensions[d.Media]
	if !known || slices.Contains(fitting, strings.ToLower(path.Ext(d.Name))) {
		return d.Name
	}
	return d.Name + fitting[0]
}

// Respond writes the bytes.
func (d Download) Respond(c *Call, w http.ResponseWriter) error {
	h := w.Header()
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": d.savedName()}))
	h.Set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'; sandbox")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	return d.Content.Respond(c, w)
}
