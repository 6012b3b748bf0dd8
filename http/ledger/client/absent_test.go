package client

import (
	"errors"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"
)

// lastRequest answers every request with an empty object, and keeps its target and its body.
type lastRequest struct{ text string }

func (l *lastRequest) RoundTrip(r *http.Request) (*http.Response, error) {
	var body []byte
	var err error
	if r.Body != nil {
		body, err = io.ReadAll(r.Body)
	}
	l.text = strings.TrimPrefix(r.URL.RequestURI(), prefix) + string(body)
	header := http.Header{indexHeader: {"1:1"}, "Content-Type": {"application/json"}}
	return &http.Response{StatusCode: http.StatusOK, Header: header, Body: io.NopCloser(strings.NewReader("{}"))}, err
}

func TestEverythingIsTakenOrListedOnlyOnRequest(t *testing.T) {
	var sent lastRequest
	c, err := New(Config{URLs: []string{"http://node.invalid"}, Key: "ck_none", Transport: &sent})
	if err != nil {
		t.Fatal(err)
	}
	expect := func(want string, err error) {
		t.Helper()
		got := sent.text
		if refusal, isRefusal := errors.AsType[*Error](err); isRefusal {
			got += refusal.Code + " " + refusal.Field
		}
		if got != want {
			t.Errorf("got %q (%v), want %q", got, err, want)
		}
		sent.text = ""
	}
	capture := func(capture Capture) error { _, err := c.CaptureHold(t.Context(), "h", capture); return err }
	reverse := func(r Reversal) error { _, err := c.Reverse(t.Context(), "t", r); return err }
	list := func(query url.Values) error {
		for _, err := range c.Transactions(t.Context(), query) {
			return err
		}
		return nil
	}
	expect("invalid_request amount", capture(Capture{}))
	expect("invalid_request amount", capture(Capture{Postings: []Posting{}}))
	expect("invalid_request amount", capture(Capture{All: true, Amount: new(int64(5))}))
	expect("invalid_request amount", c.Do(t.Context(), http.MethodPost, "/holds/h/capture", &Capture{}, nil))
	expect("/holds/h/capture{}", capture(Capture{All: true}))
	expect(`/holds/h/capture{"amount":5}`, capture(Capture{Amount: new(int64(5)), Postings: []Posting{}}))
	expect("invalid_request postings", reverse(Reversal{Reference: "refund-1"}))
	expect("invalid_request postings", reverse(Reversal{All: true, Postings: []Posting{{}}}))
	expect("/transactions/t/reverse{}", reverse(Reversal{All: true}))
	expect("invalid_request account", list(url.Values{"account": {""}}))
	expect("invalid_request account", list(url.Values{"account": nil}))
	expect("/transactions?account=ann", list(url.Values{"account": {"ann"}, "cursor": {""}}))
	expect("/transactions", list(nil))
}
