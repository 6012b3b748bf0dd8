package api

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"hash"
	"io"
	"mime"
	"mime/multipart"
	"os"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"coffer/fsm"
	"coffer/http/api/binding"
)

// Part declares one part of a multipart body (multipart/form-data).
type Part struct {
	Name     string
	Doc      string
	File     bool  // any bytes with a file name; else it is text
	Limit    int64 // bytes of one such part
	Most     int   // how many there may be, 1 when zero
	Optional bool
}

// MaxStreamLimit is the most bytes that a multipart body may have in all: it is
// never kept whole.
const MaxStreamLimit = 128 << 20

// PartsTimeout is how long a multipart body may take: photos come over slow networks.
const PartsTimeout = 3 * time.Minute

// Arrived is one part that has come in, to be read once. Reading more than the
// part may have fails with a problem that the handler returns.
type Arrived struct {
	io.Reader
	Name     string
	FileName string // as the client says, for people; never a path here
	Media    string // as the client says
}

// Parts hands each part of a multipart body to a function, in the order in which
// they arrive, and reads what it leaves over. Its error ends the reading. Parts
// that the route does not declare are refused, and missing ones at the end: so
// nothing is committed before Parts returns.
func (c *Call) Parts(each func(*Arrived) error) error {
	reader, err := c.request.MultipartReader()
	if err != nil {
		return &Problem{Kind: fsm.Invalid, Code: CodeMediaType, Cause: err}
	}
	c.allowReading(PartsTimeout)
	digest, counts := sha256.New(), map[string]int{}
	for {
		next, err := reader.NextPart()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return unreadable(err)
		}
		if err := c.take(next, counts, digest, each); err != nil {
			return err
		}
	}
	for _, declared := range c.target.Spec.Parts {
		if counts[declared.Name] == 0 && !declared.Optional {
			return Violated(&Violation{Field: declared.Name, Reason: "is required"})
		}
	}
	c.bodyArrived()
	if c.key != "" {
		c.fingerprint(digest.Sum(nil))
	}
	c.unread = false
	return nil
}

// take checks one part against its declaration and hands it on.
func (c *Call) take(next *multipart.Part, counts map[string]int, digest hash.Hash, each func(*Arrived) error) error {
	name := next.FormName()
	at := slices.IndexFunc(c.target.Spec.Parts, func(p Part) bool { return p.Name == name })
	if at < 0 {
		unknown := Invalid(name, "is not known")
		if c.area.StrictFields {
			unknown.Code = CodeUnknownField
		}
		return unknown
	}
	file, media := next.FileName(), next.Header.Get(headerContentType)
	if !utf8.ValidString(file+media) || strings.ContainsFunc(file+media, unicode.IsControl) {
		return Violated(&Violation{Field: name, Reason: "has a file name or media type that is not valid text"})
	}
	declared := c.target.Spec.Parts[at]
	if counts[name]++; counts[name] > max(1, declared.Most) {
		return Violated(&Violation{Field: name, Reason: binding.AtMost(max(1, declared.Most), "items")})
	}
	// The boundary differs when a request is repeated, so the digest has the parts.
	digest.Write(appendSized(appendSized(appendSized(nil, name), file), media))
	content := sha256.New()
	var bounded io.Reader = &boundedReader{from: io.TeeReader(next, content), name: name, limit: declared.Limit, call: c}
	if !declared.File {
		text, err := io.ReadAll(bounded)
		if err != nil {
			return brokenParts(err)
		}
		if !utf8.Valid(text) || bytes.IndexByte(text, 0) >= 0 {
			return Violated(&Violation{Field: name, Reason: "must be valid text"})
		}
		bounded = bytes.NewReader(text)
	}
	err := each(&Arrived{Reader: bounded, Name: name, FileName: file, Media: media})
	if err == nil {
		_, err = io.Copy(io.Discard, bounded)
	}
	digest.Write(content.Sum(nil))
	if err != nil {
		return brokenParts(err)
	}
	return nil
}

// brokenParts is what a body answers that ends early, unless the error says more.
func brokenParts(err error) error {
	var known *Problem
	if _, rejected := fsm.AsRejection(err); rejected || errors.As(err, &known) {
		return err
	}
	if errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, io.EOF) {
		return incomplete(err, PartsTimeout)
	}
	return err
}

// unreadable blames the client for whatever keeps its body from being read.
func unreadable(err error) error {
	if known, ok := errors.AsType[*Problem](brokenParts(err)); ok {
		return known
	}
	if errors.Is(err, os.ErrDeadlineExceeded) {
		return incomplete(err, PartsTimeout)
	}
	return badRequest("body", "cannot be read as multipart/form-data", err)
}

// boundedReader fails behind a number of bytes, instead of ending quietly.
type boundedReader struct {
	from        io.Reader
	name        string
	limit, read int64
	call        *Call
}

func (b *boundedReader) Read(p []byte) (int, error) {
	n, err := b.from.Read(p[:min(int64(len(p)), b.limit-b.read+1)])
	if b.read += int64(n); b.read > b.limit {
		return 0, tooLarge(b.call, b.name, b.limit)
	}
	if err != nil && err != io.EOF {
		err = unreadable(err)
	}
	return n, err
}

// expectParts prepares a streamed body, without reading any of it.
func (b *binder) expectParts(c *Call) *Problem {
	media, _, err := mime.ParseMediaType(c.Header(headerContentType))
	if err != nil || media != "multipart/form-data" {
		return &Problem{Kind: fsm.Invalid, Code: CodeMediaType, Cause: err}
	}
	if c.request.ContentLength > b.limit {
		return tooLarge(c, "body", b.limit)
	}
	c.request.Body = struct {
		io.Reader
		io.Closer
	}{&boundedReader{from: c.request.Body, name: "body", limit: b.limit, call: c}, c.request.Body}
	c.unread = true
	return nil
}
