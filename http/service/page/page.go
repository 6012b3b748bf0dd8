// Package page is what all pages for people share: one stylesheet, and the headers
// that keep others out of them.
package page

import (
	"bytes"
	"crypto/sha256"
	_ "embed"
	"encoding/hex"
	"net/http"
	"strings"
	"time"
)

// Style is the stylesheet. Every colour, size and component stands there once.
//
//go:embed style.css
var Style []byte

// DOM is the script dom.js, with which pages make their elements, notices and forms.
//
//go:embed dom.js
var DOM []byte

// policy lets a page load its own files and call its own server, and nothing else. No
// text becomes markup: browsers that know trusted types refuse it.
const policy = "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src data:; " +
	"form-action 'self'; base-uri 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'"

// Guard sets the headers that every page has.
func Guard(h http.Header) {
	h.Set("Content-Security-Policy", policy)
	h.Set("Referrer-Policy", "no-referrer") // addresses hold tokens
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("X-Content-Type-Options", "nosniff")
}

// GuardFramed is Guard for a page that some web origins may frame.
func GuardFramed(h http.Header, origins []string) {
	Guard(h)
	if len(origins) > 0 {
		h.Set("Content-Security-Policy", strings.Replace(policy, "frame-ancestors 'none'", "frame-ancestors "+strings.Join(origins, " "), 1))
	}
}

// GuardWithImages is Guard for a page with a published text, whose images may be on any host.
func GuardWithImages(h http.Header) {
	Guard(h)
	h.Set("Content-Security-Policy", strings.Replace(policy, "img-src data:", "img-src data: https:", 1))
}

// File answers a page, or a file that pages load. The name says its type. Browsers ask
// each time whether it has changed, so a page never meets the script of another release.
func File(name string, content []byte) http.Handler {
	sum := sha256.Sum256(content)
	tag := `"` + hex.EncodeToString(sum[:8]) + `"`
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		Guard(h)
		h.Set("Cache-Control", "no-cache")
		h.Set("ETag", tag)
		http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(content))
	})
}
