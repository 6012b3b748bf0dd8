package contract

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"coffer/http/api/clock/clocktest"
	ledger "coffer/http/ledger/client"
)

// lossyNetwork carries requests to a node, and loses some of their answers.
type lossyNetwork struct {
	loses             func(request int64) bool
	requests, batches atomic.Int64
}

// RoundTrip implements http.RoundTripper.
func (n *lossyNetwork) RoundTrip(r *http.Request) (*http.Response, error) {
	if strings.HasSuffix(r.URL.Path, "/batch") {
		n.batches.Add(1)
	}
	number := n.requests.Add(1)
	response, err := http.DefaultTransport.RoundTrip(r)
	if err == nil && n.loses != nil && n.loses(number) {
		return nil, errors.Join(io.ErrUnexpectedEOF, response.Body.Close())
	}
	return response, err
}

func (b shopBooks) through(network http.RoundTripper, timeout time.Duration) *ledger.Client {
	c, err := ledger.New(ledger.Config{URLs: []string{b.node.URL()}, Key: b.key, Transport: network, RetryTimeout: timeout})
	if err != nil {
		b.t.Fatal(err)
	}
	return c
}

func paying(debit, credit string, amount int64) ledger.NewTransaction {
	return ledger.NewTransaction{Postings: []ledger.Posting{{Debit: debit, Credit: credit, Amount: amount}}}
}

func TestEachCallerOfTheGoClientGetsItsOwnResultOnce(t *testing.T) {
	t.Parallel()
	b := openShopBooks(t)
	network := &lossyNetwork{loses: func(request int64) bool { return request%4 == 0 }}
	c := b.through(network, 0)
	const rounds = 5
	var callers sync.WaitGroup
	for caller := range int64(64) {
		asked, code := paying("bank", "ann", 1+caller), ""
		switch caller {
		case 7:
			asked, code = paying("bank", "no such name", 1), "invalid_request"
		case 8:
			asked, code = paying("ann", "sales", 1e9), "insufficient_funds"
		}
		callers.Go(func() {
			for range rounds {
				got, err := c.Post(t.Context(), asked)
				if ledger.Code(err) != code || err == nil && got.Postings[0].Amount != 1+caller {
					t.Errorf("caller %d gets %+v, %v", caller, got, err)
				}
			}
		})
	}
	callers.Wait()
	if got, want := b.available(), int64(1000+rounds*(64*65/2-8-9)); got != want || network.batches.Load() == 0 {
		t.Errorf("ann has %d, want %d; %d batches were sent", got, want, network.batches.Load())
	}
}

func TestAWriteWithoutAnswerIsRepeatedWithItsKey(t *testing.T) {
	t.Parallel()
	b := openShopBooks(t)
	deaf := b.through(&lossyNetwork{loses: func(int64) bool { return true }}, 300*time.Millisecond)
	_, err := deaf.Post(t.Context(), paying("ann", "sales", 100))
	doubt, _ := errors.AsType[*ledger.Error](err)
	if ledger.Code(err) != ledger.CodeOutcomeUnknown {
		t.Fatalf("got %v", err)
	}
	if _, err := deaf.Account(t.Context(), "ann"); ledger.Code(err) != ledger.CodeUnavailable {
		t.Errorf("a read gets %v", err)
	}
	network := new(lossyNetwork)
	got, err := b.through(network, 0).Post(t.Context(), paying("ann", "sales", 100), ledger.WithKey(doubt.Key))
	if err != nil || got.Balances["ann"] != 900 || b.available() != 900 || network.requests.Load() != 1 {
		t.Errorf("got %+v, %v after %d requests, and ann has %d", got, err, network.requests.Load(), b.available())
	}
}

// silentNetwork answers no request.
type silentNetwork struct{}

// RoundTrip implements http.RoundTripper.
func (silentNetwork) RoundTrip(r *http.Request) (*http.Response, error) {
	<-r.Context().Done()
	return nil, r.Context().Err()
}

func TestTheGoClientTriesUntilItsRetryTimeout(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		for _, test := range []struct {
			name   string
			config ledger.Config
			want   time.Duration
		}{
			{"no timeout", ledger.Config{}, time.Minute},
			{"a timeout", ledger.Config{RetryTimeout: 2 * time.Second}, 2 * time.Second},
		} {
			test.config.URLs = []string{"http://node.invalid"}
			test.config.Key = "ck_none"
			test.config.Transport = silentNetwork{}
			c, err := ledger.New(test.config)
			if err != nil {
				t.Fatal(err)
			}
			began := time.Now()
			_, err = c.Account(t.Context(), "ann")
			took := time.Since(began)
			if ledger.Code(err) != ledger.CodeUnavailable || took != test.want {
				t.Errorf("with %s, the call ends after %v with %v, want unavailable after %v", test.name, took, err, test.want)
			}
		}
	})
}

func TestACallThatHasEndedIsNotSent(t *testing.T) {
	t.Parallel()
	b := openShopBooks(t)
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := b.through(nil, 0).Post(ended, paying("ann", "sales", 100))
	if ledger.Code(err) != ledger.CodeUnavailable || !errors.Is(err, context.Canceled) || b.available() != 1000 {
		t.Errorf("got %v, and ann has %d", err, b.available())
	}
}

func TestTheGoClientHoldsReversesAndPages(t *testing.T) {
	t.Parallel()
	c, ctx := openShopBooks(t).through(nil, 0), t.Context()
	var log []string
	note := func(value any, err error) { log = append(log, fmt.Sprint(value, ledger.Code(err))) }
	loan, err := c.OpenAccount(ctx, ledger.NewAccount{Name: "loans:ann", Type: "asset", Currency: "EUR", Ceiling: new(ledger.Limit(50))})
	note([]ledger.Limit{loan.Overdraft, loan.Ceiling}, err)
	_, err = c.Post(ctx, paying("loans:ann", "ann", 51))
	note("", err)
	loan, err = c.ChangeAccount(ctx, loan.Name, ledger.AccountChange{Ceiling: new(ledger.Unlimited)})
	note([]ledger.Limit{loan.Ceiling}, err)
	hold, _ := c.PlaceHold(ctx, ledger.NewHold{Debit: "ann", Credit: "sales", Amount: 100})
	hold, _ = c.AdjustHold(ctx, hold.ID, ledger.Adjustment{Amount: new(int64(300))})
	captured, _ := c.CaptureHold(ctx, hold.ID, ledger.Capture{Amount: new(int64(120)), Final: new(false)})
	hold, err = c.ReleaseHold(ctx, hold.ID)
	note([]any{hold.Amount, hold.Captured, hold.Status}, err)
	_, _ = c.Reverse(ctx, captured.TransactionID, ledger.Reversal{All: true}, ledger.DryRun())
	back, err := c.Reverse(ctx, captured.TransactionID, ledger.Reversal{All: true})
	note(back.Balances, err)
	for line, err := range c.Statement(ctx, "ann", url.Values{"order": {"desc"}, "limit": {"1"}}) {
		note([]int64{line.Amount, line.Balance}, err)
	}
	want := "[-1 50]|ceiling_exceeded|[-1]|[300 120 released]|map[ann:1000 sales:0]|[120 1000]|[-120 880]|[1000 1000]"
	if got := strings.Join(log, "|"); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestTheGoClientVerifiesAWebhook(t *testing.T) {
	t.Parallel()
	c := openShopBooksOn(t, clocktest.System(), nil).through(nil, 0) // The client knows no other clock.
	var hook struct{ Secret string }
	ready, verdicts := make(chan struct{}), make(chan string, 1)
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		<-ready
		body, _ := io.ReadAll(r.Body) // A cut body fails its signature.
		event, err := ledger.VerifyWebhook(hook.Secret, r.Header, body)
		_, altered := ledger.VerifyWebhook(hook.Secret, r.Header, append(body, ' '))
		_, keyless := ledger.VerifyWebhook("", r.Header, body)
		r.Header.Set("Webhook-Timestamp", "1700000000")
		_, old := ledger.VerifyWebhook(hook.Secret, r.Header, body)
		select {
		case verdicts <- fmt.Sprintln(event.Type, err, ledger.Code(altered), ledger.Code(keyless), ledger.Code(old)):
		default:
		}
	}))
	defer receiver.Close()
	errHook := c.Do(t.Context(), "POST", "/webhooks", map[string]string{"url": receiver.URL}, &hook)
	close(ready)
	if _, err := c.Post(t.Context(), paying("ann", "sales", 1)); err != nil || errHook != nil {
		t.Fatal(err, errHook)
	}
	select {
	case got := <-verdicts:
		if want := "transaction.created <nil> invalid_signature invalid_signature invalid_signature\n"; got != want {
			t.Errorf("got %s", got)
		}
	case <-time.After(time.Minute):
		t.Fatal("no webhook has come")
	}
}

func TestMetadataThatIsMergedAtOnceLosesNoPair(t *testing.T) {
	t.Parallel()
	c := openShopBooks(t).through(nil, 0)
	var callers sync.WaitGroup
	for i := range 30 {
		callers.Go(func() {
			if err := c.Do(t.Context(), "PATCH", "/accounts/ann/metadata", map[string]string{fmt.Sprint("pair", i): "x"}, nil); err != nil {
				t.Error(err)
			}
		})
	}
	callers.Wait()
	if ann, err := c.Account(t.Context(), "ann"); err != nil || len(ann.Metadata) != 30 {
		t.Errorf("ann has %v, %v", ann.Metadata, err)
	}
}
