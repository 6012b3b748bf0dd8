package sample

import (
	"context"
	"fmt"
	"iter"
	"net/http"
	"net/url"
	"strings"

	"coffer/fsm/approval"
	"coffer/http/api"
	"coffer/http/ledger/client"
	"coffer/store"
)

const (
	screenWidth  = 100
	shownAccount = "/accounts/" + sellerPrefix + "bakery"
	nextStep     = "Next, follow docs/tutorial.md. It takes a ledger of your own from a deposit to a payout.\n"
)

// Links are the addresses that sign in to the console.
type Links struct {
	Employees     [len(Employees)]string
	Administrator string
}

// Screen returns the text with which coffer dev --sample ends. In a directory without the sample, it says how to get one.
func Screen(ctx context.Context, h *Host, links Links) (string, error) {
	r, err := readRecord(h.DataDir)
	if err != nil {
		return "", err
	}
	running := fmt.Sprintf("\nCoffer is running at %s, with its data in %s. Ctrl-C stops it.\n\n", h.URL, h.DataDir)
	if !r.Complete {
		return running + withoutSample(h, links) + nextStep, nil
	}
	var text strings.Builder
	fmt.Fprintf(&text, "The ledger `%s` is loaded: three months of %s, an invented marketplace.\n", Ledger, companyName)
	example, err := h.tryKey(ctx, r)
	text.WriteString(example.waiting)
	text.WriteString("\nOpen the console as either employee. What one of them requests, the other approves.\n")
	for i, e := range Employees {
		fmt.Fprintf(&text, "  %-14s %s\n", e.Name, links.Employees[i])
	}
	fmt.Fprintf(&text, "  %-14s %s\n\n", "Administrator", links.Administrator)
	if err != nil { // The user may have switched the ledger API off, or dual control on. Neither must stop the node.
		fmt.Fprintf(&text, "There is no example request, because the ledger API cannot be called: %v\n\n", err)
	}
	return running + text.String() + example.request + nextStep, nil
}

func withoutSample(h *Host, links Links) string {
	return fmt.Sprintf(`The sample company was not loaded, because this directory has data from an earlier start.
To get the sample, stop the node, move or remove the directory, and start again.
Or give the sample a directory of its own: coffer dev --sample --data-dir NEW

Open the console: %s
Create a ledger and its key: coffer ledger create NAME --data-dir %s

`, links.Administrator, h.DataDir)
}

// example has the parts of the screen that need a working key.
type example struct{ waiting, request string }

// tryKey reads the ledger with the recorded key. It replaces that key if the user has revoked it.
func (h *Host) tryKey(ctx context.Context, r record) (example, error) {
	shown, err := h.exampleWith(ctx, r.Key)
	if client.Code(err) != "unauthorized" {
		return shown, err
	}
	r.Key, err = h.createKey(ctx)
	if err == nil {
		err = r.save(h.DataDir)
	}
	if err != nil {
		return example{}, fmt.Errorf("replace the revoked key: %w", err)
	}
	return h.exampleWith(ctx, r.Key)
}

func (h *Host) exampleWith(ctx context.Context, key string) (example, error) {
	ledger, err := h.client(key)
	if err != nil {
		return example{}, err
	}
	var response []byte
	if err := ledger.Do(ctx, http.MethodGet, shownAccount, nil, &response); err != nil {
		return example{}, err
	}
	step := api.Step{Method: http.MethodGet, Path: "/ledger/v1" + shownAccount, As: api.LedgerKeyName}
	request := fmt.Sprintf("Call the API from another shell. %s/docs describes every route.\n  %s=%s\n  %s\n%s\n",
		h.URL, api.LedgerKeyName, key, step.Curl(h.URL, " "), wrapJSON(string(response)))
	waiting, err := h.waitingWork(ctx, ledger)
	return example{waiting, request}, err
}

// waitingWork counts what the user has not decided yet.
func (h *Host) waitingWork(ctx context.Context, ledger *client.Client) (string, error) {
	lines, err := count(ledger.BankLines(ctx, url.Values{"status": {"waiting"}}))
	if err != nil {
		return "", err
	}
	cases, err := count(ledger.Cases(ctx, url.Values{"status": {"open"}}))
	if err != nil {
		return "", err
	}
	approvals := 0
	err = h.read(ctx, func(v *store.View) {
		for range approval.In(v, staffTenant, approval.Waiting, nil) {
			approvals++
		}
	})
	return fmt.Sprintf("Waiting for you: %s, %s and %s.\n",
		plural(lines, "unmatched bank line"), plural(approvals, "pending approval"), plural(cases, "screening case")), err
}

func count[T any](items iter.Seq2[T, error]) (n int, err error) {
	for _, err := range items {
		if err != nil {
			return 0, err
		}
		n++
	}
	return n, nil
}

func plural(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// wrapJSON indents a response, and breaks it after commas so that it fits the screen.
func wrapJSON(response string) string {
	var text strings.Builder
	line := "  "
	for part := range strings.SplitAfterSeq(strings.TrimSpace(response), ",") {
		if len(line)+len(part) > screenWidth {
			text.WriteString(line + "\n")
			line = "   "
		}
		line += part
	}
	return text.String() + line + "\n"
}
