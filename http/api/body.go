package api

import (
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"io"
	"mime"
	"net/http"
	"reflect"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/http/api/binding"
)

// readOther takes a body that is neither JSON nor a form.
func (b *binder) readOther(c *Call) *Problem {
	if b.parts {
		return b.expectParts(c)
	}
	body, problem := readAll(c, nil, b.limit)
	c.body = string(body)
	if c.key != "" {
		c.fingerprint(body)
	}
	return problem
}

// readBody reads the body and its members; with an idempotency key it also
// makes the fingerprint.
func (b *binder) readBody(c *Call, v reflect.Value, f *binding.Found, t *tolerance) *Problem {
	if b.raw || b.parts {
		return b.readOther(c)
	}
	buffer := buffers.Get().(*[]byte)
	defer buffers.Put(buffer)
	body, problem := c.readPlain((*buffer)[:0], b.limit)
	keep(buffer, body)
	if problem != nil {
		return problem
	}
	if b.form {
		return b.readForm(c, body, f, v)
	}
	if len(body) == 0 {
		body = append(body, "{}"...)
	} else if !isJSON(c.request.Header) {
		return &Problem{Kind: fsm.Invalid, Code: CodeMediaType}
	}
	c.body = string(body)
	return b.readJSON(c, body, v, f, t)
}

// tolerance says what one decoding refuses, and tells afterwards what it has let pass.
type tolerance struct {
	refuseUnknown bool
	ignored       binding.Ignored
	nulls         binding.Nulls
}

// readJSON asks whether nulls are refused only if the body has one that may be. It leaves unknown members to judgeUnknown.
func (b *binder) readJSON(c *Call, body []byte, v reflect.Value, f *binding.Found, t *tolerance) *Problem {
	err := b.decode(c, body, v, f, t)
	if err == nil && t.nulls.Passed {
		strict, guardsMoney, unsure := c.strictness(t.nulls.PassedMoney)
		switch {
		case unsure != nil:
			return ProblemOf(unsure, false)
		case strict || guardsMoney:
			err = b.decode(c, body, v, f, &tolerance{refuseUnknown: t.refuseUnknown, nulls: binding.Nulls{Refuse: strict, RefuseMoney: guardsMoney}})
		}
	}
	if err != nil {
		return c.malformed(body, err)
	}
	return nil
}

// malformed refuses a body that is not the JSON which requests may have.
func (c *Call) malformed(body []byte, err error) *Problem {
	says := binding.WhyMalformed(body, err)
	problem := beyond(cmp.Or(c.area.Malformed, CodeValidation), "body", string(says), binding.LimitOf(says))
	problem.Cause = err
	return problem
}

// decode refuses bodies that are not strict JSON objects. It builds nothing of one that is
// too deep or has too many members.
func (b *binder) decode(c *Call, body []byte, v reflect.Value, f *binding.Found, t *tolerance) (err error) {
	if err := binding.CheckShape(body); err != nil {
		return err
	}
	c.parse(func() {
		if b.readInOnePass(c, body, v, f, t) {
			return
		}
		checked := c.key != "" // the canonical form refuses both
		if checked {
			if err = c.fingerprintJSON(body); err != nil {
				return
			}
		}
		r := binding.Reading{Plan: b.plan, Into: v, Text: c.body, Strict: t.refuseUnknown, Accepts: b.accepts, Nulls: t.nulls}
		if err = json.Unmarshal(body, &r, jsontext.AllowDuplicateNames(checked), jsontext.AllowInvalidUTF8(checked)); err == nil {
			*f, t.ignored, t.nulls = r.Found, r.Ignored, r.Nulls
		}
	})
	return err
}

// readInOnePass decodes and fingerprints a body that has no fault and no unknown member. It reports whether it has.
func (b *binder) readInOnePass(c *Call, body []byte, v reflect.Value, f *binding.Found, t *tolerance) (ok bool) {
	pass := binding.Pass{Body: body, Text: c.body, Strict: t.refuseUnknown, Nulls: t.nulls}
	if c.key == "" && !b.plan.MayHaveKeyedRows(c.body) {
		*f, ok = pass.Read(b.plan, v)
		t.nulls = pass.Nulls
		return ok
	}
	buffer := buffers.Get().(*[]byte)
	defer buffers.Put(buffer)
	pass.Canonical = slices.Grow(c.appendTarget((*buffer)[:0]), len(body))
	*f, ok = pass.Read(b.plan, v)
	t.nulls = pass.Nulls
	if ok {
		c.keyedRows = pass.KeyedRows
	}
	if ok && c.key != "" {
		c.bodyHash = c.mux.options.BodyHash(pass.Canonical)
	}
	keep(buffer, pass.Canonical)
	return ok
}

// readAll reads at most limit bytes. A longer body is refused, before it is
// read if its length is known. Room for a large one is made only once it has its turn.
func readAll(c *Call, dst []byte, limit int64) ([]byte, *Problem) {
	r := c.request
	if r.Body == nil || r.Body == http.NoBody {
		return dst, nil
	}
	if r.ContentLength > limit {
		return dst, tooLarge(c, "body", limit)
	}
	dst = slices.Grow(dst, int(min(max(r.ContentLength, 0), SmallBody))+1)
	for {
		n, err := r.Body.Read(dst[len(dst):min(cap(dst), int(limit)+1)])
		dst = dst[:len(dst)+n]
		switch {
		case int64(len(dst)) > limit:
			return dst, tooLarge(c, "body", limit)
		case err == io.EOF:
			c.bodyArrived()
			return dst, nil
		case err != nil:
			return dst, cmp.Or(c.turn.refusal(), incomplete(err, ReadTimeout))
		case len(dst) == cap(dst):
			room := max(r.ContentLength, min(2*int64(len(dst)), limit))
			dst = append(make([]byte, 0, room+1), dst...)
		}
	}
}

// tooLarge also ends the connection: what else would be read is not wanted.
func tooLarge(c *Call, field string, limit int64) *Problem {
	c.header["Connection"] = []string{"close"}
	return beyond(CodePayloadTooLarge, field, AtMostBytes(limit), limit)
}

// isJSON tells whether a body is JSON in UTF-8, not compressed.
func isJSON(h http.Header) bool {
	if h["Content-Encoding"] != nil {
		return false
	}
	types := h["Content-Type"]
	if len(types) != 1 {
		return false
	}
	if types[0] == "application/json" {
		return true
	}
	media, parameters, err := mime.ParseMediaType(types[0])
	charset, given := parameters["charset"]
	return err == nil && media == "application/json" && (!given || strings.EqualFold(charset, "utf-8"))
}

// CheckSize refuses a body that is announced as larger than its route takes.
func (c *Call) CheckSize() error {
	if t := c.target; t != nil && t.binder != nil && t.HasBody() && c.request.ContentLength > t.binder.limit {
		return tooLarge(c, "body", t.binder.limit)
	}
	return nil
}
