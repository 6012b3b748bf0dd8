package api

import (
	"bytes"
	"io"
	"mime/multipart"
	"net/http"
	"strings"
	"testing"
)

type uploadResponse struct {
	Files int64  `json:"files"`
	Bytes int64  `json:"bytes"`
	Note  string `json:"note"`
}

// newArchive is a bank that takes documents.
func newArchive(t *testing.T, arrived func(*Arrived)) *Mux {
	b := newBank(t)
	spec := Spec{Summary: "Upload", Auth: Bearer, Rejections: move.Rejects, BodyLimit: 4096, Parts: []Part{
		{Name: "file", File: true, Limit: 1000, Most: 2}, {Name: "note", Limit: 10, Optional: true},
	}}
	upload := func(c *Call, _ Empty) (out uploadResponse, err error) {
		err = c.Parts(func(part *Arrived) error {
			if arrived != nil {
				arrived(part)
			}
			if part.Name == "note" {
				text, err := io.ReadAll(part)
				out.Note = string(text)
				return err
			}
			n, err := io.Copy(io.Discard, part)
			out.Files, out.Bytes = out.Files+1, out.Bytes+n
			return err
		})
		if err != nil {
			return out, err
		}
		_, err = move.Submit(c, b.log, moveCommand{Amount: out.Bytes})
		return out, err
	}
	area := &b.options.Surfaces[0].Areas[0]
	area.Routes = append(area.Routes, Post("/documents", upload, spec))
	return b.mux()
}

// form writes parts named "file" or "note" of some text.
func form(t *testing.T, boundary string, parts ...[2]string) string {
	var body bytes.Buffer
	w := multipart.NewWriter(&body)
	if err := w.SetBoundary(boundary); err != nil {
		t.Fatal(err)
	}
	for _, part := range parts {
		create := w.CreateFormField
		if part[0] == "file" {
			create = func(name string) (io.Writer, error) { return w.CreateFormFile(name, "passport.jpg") }
		}
		to, err := create(part[0])
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.WriteString(to, part[1]); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	return body.String()
}

func partsOf(boundary string) edit {
	return func(r *http.Request) { r.Header.Set("Content-Type", "multipart/form-data; boundary="+boundary) }
}

func TestPartsHaveLimits(t *testing.T) {
	m := newArchive(t, nil)
	file := func(length int) [2]string { return [2]string{"file", strings.Repeat("x", length)} }
	for name, c := range map[string]struct {
		parts  [][2]string
		status int
		code   string
		field  any
	}{
		"largest":     {[][2]string{file(1000), {"note", "0123456789"}}, 200, "", nil},
		"two files":   {[][2]string{file(1), file(2)}, 200, "", nil},
		"three files": {[][2]string{file(1), file(2), file(3)}, 400, CodeValidation, "file"},
		"a long file": {[][2]string{file(1001)}, 413, CodePayloadTooLarge, "file"},
		"a long note": {[][2]string{file(1), {"note", "0123456789a"}}, 413, CodePayloadTooLarge, "note"},
		"no file":     {[][2]string{{"note", "x"}}, 400, CodeValidation, "file"},
		"other parts": {[][2]string{file(1), {"iin", "x"}}, 400, CodeValidation, "iin"},
	} {
		a := do(t, m, "POST", "/api/money/documents", form(t, "b", c.parts...), as("usr_ann"), partsOf("b"))
		if a.Code != c.status || c.code != "" && (a.body["error"] != c.code || a.body["field"] != c.field) {
			t.Errorf("%s answers %d %s", name, a.Code, a.Body)
		}
	}
	whole := form(t, "b", file(1000))
	do(t, m, "POST", "/api/money/documents", whole[:600], as("usr_ann"), partsOf("b")).is(t, 400, "field", "body")
	do(t, m, "POST", "/api/money/documents", whole, as("usr_ann")).is(t, 415, "error", CodeMediaType)
	do(t, m, "POST", "/api/money/documents", whole, as("usr_ann"), partsOf("other")).is(t, 400)
	do(t, m, "POST", "/api/money/documents", whole, partsOf("b")).is(t, 401)

	unknown := func(r *http.Request) { r.ContentLength = -1 } // a length that nobody says ahead
	long := form(t, "b", file(1), [2]string{"note", "x"}) + strings.Repeat("x", 4096)
	do(t, m, "POST", "/api/money/documents", long, as("usr_ann"), partsOf("b")).is(t, 413)
	many := "--b\r\nA: " + strings.Repeat("x", 4096) + "\r\n" + whole
	do(t, m, "POST", "/api/money/documents", many, as("usr_ann"), partsOf("b"), unknown).is(t, 413)
}

// A part is in the handler's hands before the client has sent the next one.
func TestPartsAreStreamed(t *testing.T) {
	seen := make(chan string)
	m := newArchive(t, func(part *Arrived) { seen <- part.Name + " " + part.FileName })
	from, to := io.Pipe()
	go func() {
		whole := form(t, "b", [2]string{"file", "one"}, [2]string{"note", "two"})
		at := strings.Index(whole, `name="note"`)
		_, _ = io.WriteString(to, whole[:at])
		if first := <-seen; first != "file passport.jpg" {
			t.Errorf("first comes %s", first)
		}
		_, _ = io.WriteString(to, whole[at:])
		<-seen
		_ = to.Close()
	}()
	do(t, m, "POST", "/api/money/documents", "", as("usr_ann"), partsOf("b"), func(r *http.Request) { r.Body, r.ContentLength = from, -1 }).
		is(t, 200, "note", "two", "bytes", 3.0)
}

// A client that repeats an upload chooses another boundary.
func TestAnUploadIsRepeatedUnderItsKey(t *testing.T) {
	m := newArchive(t, nil)
	send := func(boundary, content string) answer {
		body := form(t, boundary, [2]string{"file", content})
		return do(t, m, "POST", "/api/money/documents", body, as("usr_ann"), partsOf(boundary), key("k1"))
	}
	send("one", "same").is(t, 200)
	again := send("two", "same")
	if again.is(t, 200); again.Header().Get("Idempotent-Replayed") != "true" {
		t.Errorf("headers of the replay: %v", again.Header())
	}
	send("two", "other").is(t, 409)
}

func TestACommandWaitsForTheWholeBody(t *testing.T) {
	var b *bank
	early := func(c *Call, _ Empty) (Empty, error) {
		_, err := move.Submit(c, b.log, moveCommand{})
		return Empty{}, err
	}
	spec := Spec{Summary: "x", Auth: Bearer, Rejections: move.Rejects, Parts: []Part{{Name: "file", Limit: 9}}}
	b = newBank(t, Post("/early", early, spec))
	do(t, b.mux(), "POST", "/api/money/early", form(t, "b", [2]string{"file", "x"}), as("usr_ann"), partsOf("b")).is(t, 500)
	if len(b.log.requests) > 0 {
		t.Error("the command is in the log")
	}
}

// Text in parts is as strict as text in JSON: state cannot hold anything else.
func TestTextInPartsIsText(t *testing.T) {
	m := newArchive(t, nil)
	for name, text := range map[string]string{"a zero": "a\x00b", "no UTF-8": "a\xff"} {
		a := do(t, m, "POST", "/api/money/documents", form(t, "b", [2]string{"file", "\x00\xff"}, [2]string{"note", text}), as("usr_ann"), partsOf("b"))
		if a.Code != 400 || a.body["field"] != "note" {
			t.Errorf("%s in a note answers %d %s", name, a.Code, a.Body)
		}
	}
	odd := strings.Replace(form(t, "b", [2]string{"file", "x"}), "application/octet-stream", "image/\xff", 1)
	do(t, m, "POST", "/api/money/documents", odd, as("usr_ann"), partsOf("b")).is(t, 400, "field", "file")
}

// The media type of a file is kept with it, so it is part of the request.
func TestAnotherMediaTypeIsAnotherUpload(t *testing.T) {
	m := newArchive(t, nil)
	body := form(t, "b", [2]string{"file", "x"})
	do(t, m, "POST", "/api/money/documents", body, as("usr_ann"), partsOf("b"), key("k1")).is(t, 200)
	other := strings.Replace(body, "application/octet-stream", "text/html", 1)
	do(t, m, "POST", "/api/money/documents", other, as("usr_ann"), partsOf("b"), key("k1")).is(t, 409)
}

func TestMalformedPartsAreTheFaultOfTheClient(t *testing.T) {
	m := newArchive(t, nil)
	whole := form(t, "b", [2]string{"file", "\x01"})
	for _, header := range []string{"no colon", "Content-Transfer-Encoding: quoted-printable"} {
		body := strings.Replace(whole, "--b\r\n", "--b\r\n"+header+"\r\n", 1)
		do(t, m, "POST", "/api/money/documents", body, as("usr_ann"), partsOf("b")).is(t, 400, "field", "body")
	}
}
