package pagetest

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// patience is how long a person waits for a page.
const patience = 2 * time.Minute

// noBreak stands between a number and its currency.
const noBreak = "\u00a0"

// withoutOwnPages spares Chromium the pages of its address bar, which cost more than all the
// rest of its start. The first two features are those that chromedp disables.
var withoutOwnPages = chromedp.Flag("disable-features", "Translate,BlinkGenPropertyTrees,WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,PreloadTopChromeWebUI")

// withoutOtherHosts keeps a page that names another host from reaching it.
var withoutOtherHosts = chromedp.Flag("host-resolver-rules", "MAP localhost 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1")

// headlessShell is where Debian has Chromium without its windows, which draws the same pages
// with far less work. Its launcher in /usr/bin is no use: it would not pass on the signal to end.
const headlessShell = "/usr/lib/chromium/chromium-headless-shell"

// browser says how Chromium is started. Without the headless shell chromedp looks for any other.
func browser() []chromedp.ExecAllocatorOption {
	options := []chromedp.ExecAllocatorOption{chromedp.NoSandbox, withoutOwnPages, withoutOtherHosts}
	if _, err := exec.LookPath(headlessShell); err == nil {
		options = append(options, chromedp.ExecPath(headlessShell))
	}
	return options
}

// Reader is a person with a browser. Pages are read, filled in and pressed by the words
// that they show.
type Reader struct {
	t   *testing.T
	ctx context.Context
}

// NewReader starts a browser with nothing in it. It fails the test for whatever a page
// does wrong by itself: an exception, a call to another host, or something that its policy forbids.
// Sites are origins on localhost that the reader may visit too.
func NewReader(t *testing.T, sites ...string) *Reader {
	t.Helper()
	ctx, stop := chromedp.NewContext(t.Context(), chromedp.WithAllocatorOptions(browser()...), chromedp.WithListener(func(event any) {
		switch event := event.(type) {
		case *runtime.EventExceptionThrown:
			t.Errorf("the page throws %s", event.ExceptionDetails.Exception.Description)
		case *network.EventRequestWillBeSent:
			to := event.Request.URL
			named := slices.ContainsFunc(sites, func(site string) bool { return strings.HasPrefix(to, site+"/") })
			if !named && !strings.Contains(to, "://127.0.0.1:") && !strings.HasPrefix(to, "data:") {
				t.Errorf("the page calls %s", to)
			}
		case *log.EventEntryAdded:
			if e := event.Entry; e.Level == log.EntryLevelError && !refusal(e) {
				t.Errorf("the browser says %s %s", e.Text, e.URL)
			}
		}
	}))
	t.Cleanup(stop)
	if err := chromedp.Do(ctx); errors.Is(err, exec.ErrNotFound) {
		t.Skip("there is no Chromium")
	}
	r := &Reader{t, ctx}
	r.do(chromedp.EmulateViewport(wide, high))
	return r
}

// refusal tells that the API or a page of the console has said no, as they may.
func refusal(e *log.Entry) bool {
	return strings.Contains(e.URL, "/api/") || strings.Contains(e.URL, "/console") && !strings.Contains(e.URL, "/console.") && strings.Contains(e.Text, "a status of 4")
}

func (r *Reader) do(steps ...chromedp.Action[chromedp.Void]) {
	r.t.Helper()
	ctx, stop := context.WithTimeout(r.ctx, patience)
	defer stop()
	if err := chromedp.Do(ctx, steps...); err != nil {
		text, _ := chromedp.Run(r.ctx, chromedp.Evaluate[string]("document.body.innerText"))
		r.t.Fatalf("%v; the page says:\n%s", err, text)
	}
}

// Open goes to an address.
func (r *Reader) Open(url string) {
	r.t.Helper()
	r.do(chromedp.Navigate(url))
}

// Ask evaluates an expression on the page.
func Ask[T any](r *Reader, expression string) T {
	r.t.Helper()
	answer, err := chromedp.Run(r.ctx, chromedp.Evaluate[T](expression))
	if err != nil {
		r.t.Fatal(err)
	}
	return answer
}

// Reads waits until the page shows all texts.
func (r *Reader) Reads(texts ...string) {
	r.t.Helper()
	shown := ""
	for end := time.Now().Add(patience); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		shown, _ = chromedp.Run(r.ctx, chromedp.Evaluate[string]("document.readyState == 'complete' ? document.body.innerText : ''")) // fails between two pages
		shown = strings.ReplaceAll(shown, noBreak, " ")
		missing := false
		for _, text := range texts {
			missing = missing || !strings.Contains(shown, text)
		}
		if !missing {
			return
		}
	}
	r.t.Fatalf("the page does not say %q, but:\n%s", texts, shown)
}

// Writes fills in the field with a label, over what is there.
func (r *Reader) Writes(label, text string) {
	r.t.Helper()
	r.focus(label, fmt.Sprintf(`[...document.querySelectorAll("label")].filter((e) => e.textContent == %q).map((e) => e.control)`, label), "true")
	Ask[any](r, "document.activeElement.select()")
	r.do(chromedp.KeyEvent(text))
}

// focus waits for the first of some elements that can be used, and goes there. It evaluates an expression at
// that same moment, which must be true.
func (r *Reader) focus(name, elements, then string) {
	r.t.Helper()
	script := `document.readyState == "complete" && ` + elements + `.some((e) => (e.focus(), e == document.activeElement)) && (` + then + `)`
	for end := time.Now().Add(patience); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		if found, _ := chromedp.Run(r.ctx, chromedp.Evaluate[bool](script)); found { // fails between two pages
			return
		}
	}
	r.t.Fatalf("the page has no %q; it says:\n%s", name, Ask[string](r, "document.body.innerText"))
}

// catchStrayKey keeps the next key from any element but the one that is in focus now, and notes that in window.keyStrayed.
const catchStrayKey = `window.keyStrayed = false, ((meant) => addEventListener("keydown", (key) => {
	window.keyStrayed = key.target != meant;
	if (window.keyStrayed) key.preventDefault();
}, {capture: true, once: true}))(document.activeElement), true`

// Presses uses, by the keyboard, the first button or link whose words begin so. It tries again if the page
// moves the focus or replaces the element before the key arrives, as a page may while it still loads a list.
func (r *Reader) Presses(words string) {
	r.t.Helper()
	elements := fmt.Sprintf(`[...document.querySelectorAll("button, a")].filter((e) => e.textContent.replaceAll(%q, " ").startsWith(%q))`, noBreak, words)
	for strayed := true; strayed; {
		r.focus(words, elements, catchStrayKey)
		r.do(chromedp.KeyEvent("\r"))
		strayed, _ = chromedp.Run(r.ctx, chromedp.Evaluate[bool]("window.keyStrayed === true")) // fails between two pages
	}
}

// SignsIn fills in the form that every page shows to strangers.
func (r *Reader) SignsIn(who Person) {
	r.t.Helper()
	r.Writes("E-mail", who.Email)
	r.Writes("Password", Password)
	if code := who.code(); code != "" {
		r.Writes("Code", code)
	}
	r.Presses("Sign in")
}

// Enters signs in to the console.
func (r *Reader) Enters(b *Bank, who Person) {
	r.t.Helper()
	r.Open(b.URL + "/console/sign-in")
	r.SignsIn(who)
	r.Reads("Sign out")
}
