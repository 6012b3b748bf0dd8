package pagetest

import (
	"bytes"
	"compress/gzip"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// Sizes of screens, in pixels.
const narrow, wide, high = 390, 1280, 800

// narrowest is the width that the pages for customers must fit.
const narrowest = 360

//go:embed testdata/axe.min.js.gz
var packedAxe []byte

// Fits checks that the page fits a telephone and a screen, and that its fields have
// labels. Where SCREENSHOTS names a folder it leaves pictures there, by day and by night.
func (r *Reader) Fits(name string) {
	r.t.Helper()
	widths := []int64{narrow, wide}
	if Ask[bool](r, `document.body.classList.contains("door")`) {
		widths[0] = narrowest
	}
	for _, width := range widths {
		r.do(chromedp.EmulateViewport(width, high))
		if needs := Ask[int64](r, "document.documentElement.scrollWidth"); needs > width {
			r.t.Errorf("%s needs %d pixels of %d", name, needs, width)
		}
		if folder := os.Getenv("SCREENSHOTS"); folder != "" {
			r.picture(filepath.Join(folder, fmt.Sprintf("%s-%d", name, width)))
		}
	}
	if bare := Ask[[]string](r, `[...document.querySelectorAll('input, select')].filter((e) => e.labels?.length == 0 && !e.ariaLabel).map((e) => e.outerHTML)`); len(bare) > 0 {
		r.t.Errorf("%s has fields without a label: %s", name, bare)
	}
}

// Poses leaves a picture of the top of a page on a wide screen, by day, where SCREENSHOTS names a folder.
func (r *Reader) Poses(name string, height int64) {
	r.t.Helper()
	folder := os.Getenv("SCREENSHOTS")
	if folder == "" {
		return
	}
	r.do(chromedp.EmulateViewport(wide, height))
	picture, err := chromedp.Run(r.ctx, chromedp.CaptureScreenshot())
	err = errors.Join(err, os.MkdirAll(folder, 0o700), os.WriteFile(filepath.Join(folder, name+".png"), picture, 0o600))
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r *Reader) picture(path string) {
	r.t.Helper()
	for _, theme := range []string{"dark", "light"} {
		r.do(func(ctx context.Context, _ *chromedp.Target) (chromedp.Void, error) {
			feature := &emulation.MediaFeature{Name: "prefers-color-scheme", Value: theme}
			_, err := chromedp.Call(ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{feature}})
			return chromedp.Void{}, err
		})
		picture, err := chromedp.Run(r.ctx, chromedp.FullScreenshot(100))
		if err := errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path+"-"+theme+".png", picture, 0o600)); err != nil {
			r.t.Fatal(err)
		}
	}
}

// Looks is Fits, and fails for each violation that axe-core finds.
func (r *Reader) Looks(name string) {
	r.t.Helper()
	r.Fits(name)
	if found := r.Violations(); len(found) > 0 {
		r.t.Errorf("%s is not accessible:\n%s", name, strings.Join(found, "\n"))
	}
	if Ask[bool](r, `document.querySelector("[onerror]") != null`) {
		r.t.Errorf("%s has taken a text for markup", name)
	}
}

// Violations are what axe-core finds on the page, by all of its default rules.
func (r *Reader) Violations() []string {
	r.t.Helper()
	unpacked, err := gzip.NewReader(bytes.NewReader(packedAxe))
	if err != nil {
		r.t.Fatal(err)
	}
	axe, err := io.ReadAll(unpacked)
	if err != nil {
		r.t.Fatal(err)
	}
	Ask[bool](r, string(axe)+`;window.found = null; axe.run({preload: false, resultTypes: ["violations"]}).then(
		(all) => found = all.violations.map((v) => v.id + ": " + v.nodes[0].html), (err) => found = [String(err)]); true`)
	for Ask[bool](r, "found == null") {
		time.Sleep(50 * time.Millisecond)
	}
	return Ask[[]string](r, "found")
}
