package dev

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/api/clock"
	"coffer/store"
)

// Host is the running node that a tour visits.
type Host struct {
	URL        string
	DataDir    string
	TLS        bool
	Surfaces   []*api.Surface // those that are switched on
	Latest     func() *store.View
	AwaitMails func(context.Context)
	Node       fsm.Reader // whose clock the played bank follows; may be nil
	Testbed    *Testbed   // which shares that bank; may be nil
}

// Tour walks the main job of each surface once through the node's own API and
// prints each call as a curl line, ready to be pasted, with its answer. A
// directory that has been used is left alone.
func Tour(ctx context.Context, h Host, out io.Writer) error {
	t := &tour{ctx: ctx, now: clock.Of(h.Node), url: h.URL, out: out, kept: map[string]string{}}
	err := t.visitAll(h)
	if err == nil {
		t.say("The node is up at %s and describes its API at %s/docs. Ctrl-C stops it, and a restart keeps everything.", t.url, t.url)
	}
	return err
}

func (t *tour) visitAll(h Host) error {
	switch {
	case h.users() > 0:
		t.say("The tour does not run, because %s already has users. It needs a new data directory.", h.DataDir)
		t.say("To create a ledger and get its key, run: coffer ledger create NAME --data-dir %s", h.DataDir)
	case h.TLS:
		t.say("The tour does not run, because it needs plain HTTP. Start the node without --tls-cert.")
	default:
		for _, surface := range h.Surfaces {
			if err := t.visit(h, surface); err != nil {
				return fmt.Errorf("tour of %s: %w", surface.Name, err)
			}
		}
		h.AwaitMails(t.ctx) // They would otherwise come behind the last lines.
	}
	return nil
}

func (h Host) users() int64 {
	v := h.Latest()
	defer v.Close()
	return identity.Count(v)
}

// tour is one walk.
type tour struct {
	ctx  context.Context
	now  func() time.Time
	url  string
	out  io.Writer
	kept map[string]string // tokens and ids, by name
	// brief gets one line for each step, while out gets nothing. It is nil for the full tour.
	brief io.Writer
}

// tokenMember is the member of an answer that is shown once.
const tokenMember = "token"

func (t *tour) say(format string, values ...any) {
	t.explain(format, values...)
	if t.brief != nil {
		fmt.Fprintf(t.brief, "# "+format+"\n", values...)
	}
}

// explain says what only the full tour has room for.
func (t *tour) explain(format string, values ...any) {
	fmt.Fprintf(t.out, "\n# "+format+"\n", values...)
}

// tourLedger is the ledger that the tour creates.
const tourLedger = "tour"

// visit walks the steps of a surface. For those of the ledger API it first creates a ledger, as an operator does.
func (t *tour) visit(h Host, surface *api.Surface) error {
	if surface.Name != book.Platform {
		t.introduce(surface)
		return t.walk(surface.Tour)
	}
	v := h.Latest()
	_, exists := book.Find(v, tourLedger)
	v.Close()
	if exists {
		t.say("The ledger %s already exists. For another key, run: coffer ledger key create %[1]s --scope read --scope write --data-dir %s", tourLedger, h.DataDir)
		return nil
	}
	made, err := createLedger(t.ctx, h.DataDir, tourLedger, "UTC")
	if err != nil {
		return err
	}
	wider, noBank := createBankKey(t.ctx, h.DataDir, made)
	if noBank == nil {
		made = wider
	}
	t.kept[api.LedgerKeyName] = made.Key
	t.explain("The tour has run coffer ledger create %s. Paste this key to make the calls below yourself.\n%s=%s", tourLedger, api.LedgerKeyName, made.Key)
	if err := t.walk(surface.Tour); err != nil {
		return err
	}
	if noBank == nil {
		h.Testbed.Exclusively(func() { noBank = t.visitBank(h.DataDir) })
	}
	if noBank != nil { // Settings such as dual control keep the bank from working, but must not stop the node.
		t.say("The tour skips the deposit and the payout, because the simulated bank has failed: %v", noBank)
	}
	return nil
}

func (t *tour) walk(steps []api.Step) error {
	for _, step := range steps {
		for name, value := range t.kept {
			step.Path = strings.ReplaceAll(step.Path, "$"+name, value)
			step.Body = strings.ReplaceAll(step.Body, "$"+name, value)
		}
		answer, err := t.call(step)
		if err != nil {
			return err
		}
		if step.Keep == "" {
			continue
		}
		t.kept[step.Keep], _ = answer[step.Member].(string)
		if step.Member == tokenMember {
			fmt.Fprintf(t.out, "\n# Paste this to make the calls below yourself.\n%s=%s\n", step.Keep, t.kept[step.Keep])
		}
	}
	return nil
}

// call prints and makes one call.
func (t *tour) call(s api.Step) (map[string]any, error) {
	t.explain("%s", s.Say)
	if t.brief != nil {
		fmt.Fprintf(t.brief, "%-*s # %s\n", routeWidth, routeOf(s), s.Say)
	}
	fmt.Fprintln(t.out, s.Curl(t.url, " "))
	request, err := s.Request(t.ctx, t.url, t.kept[s.As])
	if err != nil {
		return nil, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	return t.show(response)
}

// show prints an answer and takes it apart. A token is shortened: it stands in
// full on a line of its own.
func (t *tour) show(response *http.Response) (map[string]any, error) {
	body, err := io.ReadAll(response.Body)
	if err := errors.Join(err, response.Body.Close()); err != nil {
		return nil, err
	}
	var members map[string]any
	if err := json.Unmarshal(body, &members); err != nil {
		return nil, fmt.Errorf("answer %q: %w", body, err)
	}
	var pretty bytes.Buffer
	if err := json.Indent(&pretty, body, "", "  "); err != nil {
		return nil, fmt.Errorf("answer %q: %w", body, err)
	}
	shown := pretty.String()
	if token, _ := members[tokenMember].(string); len(token) > shownToken {
		shown = strings.Replace(shown, token, token[:shownToken]+"...", 1)
	}
	fmt.Fprintf(t.out, "HTTP %s\n", response.Status)
	if replayed := response.Header.Get("Idempotent-Replayed"); replayed != "" {
		fmt.Fprintln(t.out, "Idempotent-Replayed:", replayed)
	}
	fmt.Fprintln(t.out, shown)
	if response.StatusCode >= http.StatusMultipleChoices {
		return nil, fmt.Errorf("answered %s", response.Status)
	}
	return members, nil
}

// shownToken is how much of a token an answer shows.
const shownToken = 12
