package operator

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"time"

	"coffer/fsm/payment/link"
	"coffer/http/admin"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/store/visible"
)

// runTimeout is how long an operator waits for the leader to send and fetch.
const runTimeout = time.Hour

func linkPath(verb, tenant string) string {
	return "/admin/v1/link" + verb + "?" + url.Values{"tenant": {tenant}}.Encode()
}

// SetLink replaces all values of a link. The path of the bank's public key may be empty.
func (o *Operator) SetLink(ctx context.Context, tenant string, wanted admin.NewLink, bankKey string) error {
	if bankKey != "" {
		key, err := readBankKey(bankKey)
		if err != nil {
			return exit.Usage{Err: fmt.Errorf("--pgp: %w", err)}
		}
		wanted.BankKey = base64.StdEncoding.EncodeToString(key)
	}
	return o.Call(ctx, http.MethodPost, linkPath("/set", tenant), wanted, new(admin.LinkChanged))
}

func readBankKey(path string) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	key, err := io.ReadAll(io.LimitReader(file, link.MaxBankKey+1))
	if err == nil && (len(key) == 0 || len(key) > link.MaxBankKey) {
		return nil, fmt.Errorf("%s must hold a public key of at most %d KiB", path, link.MaxBankKey>>10)
	}
	return key, err
}

// StartLink lets the leader send and fetch.
func (o *Operator) StartLink(ctx context.Context, tenant string) error {
	return o.Call(ctx, http.MethodPost, linkPath("/start", tenant), struct{}{}, new(admin.LinkChanged))
}

// RunLink has the leader send and fetch now, and waits for it.
func (o *Operator) RunLink(ctx context.Context, tenant string) error {
	var run admin.LinkRun
	if err := o.Call(ctx, http.MethodPost, linkPath("/run", tenant), struct{}{}, &run); err != nil {
		return err
	}
	return o.AwaitRun(ctx, tenant, run)
}

// AwaitRun returns once the leader has made some attempts. They go on if the context ends.
func (o *Operator) AwaitRun(ctx context.Context, tenant string, run admin.LinkRun) error {
	path := fmt.Sprintf("%s&send=%d&fetch=%d", linkPath("/run", tenant), run.Send, run.Fetch)
	for began := time.Now(); time.Since(began) < runTimeout; {
		var progress admin.LinkProgress
		err := o.Call(ctx, http.MethodGet, path, nil, &progress)
		if err != nil || progress.Done {
			return err
		}
		select {
		case <-time.After(min(50*time.Millisecond+time.Since(began)/50, 2*time.Second)):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return exit.Refused("The exchange of files with the bank has not finished after %v. For the cause, run coffer alarm list (bank_link)", runTimeout)
}

// AcceptFile allows the import of a held file, and returns the fetch that will import it.
func (o *Operator) AcceptFile(ctx context.Context, tenant, sha256 string) (run admin.LinkRun, err error) {
	return run, o.Call(ctx, http.MethodPost, linkPath("/accept", tenant), map[string]string{"sha256": sha256}, &run)
}

// ResendBatch has the link send a batch once more.
func (o *Operator) ResendBatch(ctx context.Context, tenant string, number uint64) error {
	return o.Call(ctx, http.MethodPost, linkPath("/resend", tenant), map[string]uint64{"number": number}, new(admin.Batch))
}

// LinkStatus returns the state of a link, its batches and its files.
func (o *Operator) LinkStatus(ctx context.Context, tenant string) (s admin.LinkStatus, err error) {
	return s, o.Call(ctx, http.MethodGet, linkPath("", tenant), nil, &s)
}

// ShowLink prints that status as tables, or as one line of JSON.
func (o *Operator) ShowLink(ctx context.Context, tenant string, asJSON bool, out io.Writer) error {
	s, err := o.LinkStatus(ctx, tenant)
	if err != nil {
		return err
	}
	if asJSON {
		return json.NewEncoder(visible.JSON(out)).Encode(s)
	}
	table := visible.NewTable(out)
	table.Printf("state: %s\nset: %s\nnext cut-off: %s\n", s.State, s.Flags, display.OrDash(s.NextCutoff))
	for _, problem := range s.Problems {
		table.Printf("problem: %s\n", problem)
	}
	table.Printf("\nBATCH\tMSGID\tPAYOUTS\tSTATUS\tREASON\n")
	for _, b := range s.Batches {
		table.Printf("%d\t%s\t%d\t%s\t%s\n", b.Number, b.MessageID, b.Payouts, b.Status, display.OrDash(b.Reason))
	}
	table.Printf("\nFILE\tSHA-256\tSTATUS\tREASON\n")
	for _, f := range s.Files {
		table.Printf("%s\t%s\t%s\t%s\n", f.Name, display.OrDash(string(f.SHA256)), f.Status, display.OrDash(f.Reason))
	}
	return table.Flush()
}
