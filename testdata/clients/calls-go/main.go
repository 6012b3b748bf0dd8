// This program makes the call that each line of its standard input describes, and prints a line with its result.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"iter"
	"log"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"coffer/http/ledger/client"
)

type call struct {
	URLs                    []string
	Key, CA, IdempotencyKey string
	Tour                    bool
	Transaction             client.NewTransaction
	TimeoutMs               int
	Receiver                string
	Verify                  *signed
}

type signed struct {
	Secret, Body string
	Headers      map[string]string
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func tour(ctx context.Context, ledger *client.Client) []any {
	hold := must(ledger.PlaceHold(ctx, client.NewHold{Debit: "ann", Credit: "seller", Amount: 500}))
	_, empty := ledger.CaptureHold(ctx, hold.ID, client.Capture{Postings: []client.Posting{}})
	captured := must(ledger.CaptureHold(ctx, hold.ID, client.Capture{All: true, Also: []client.Posting{{Debit: "seller", Credit: "fees", Amount: 50}}}))
	var batch client.NewBatch
	for _, amount := range []int64{7, 1e6} {
		batch.Transactions = append(batch.Transactions, client.NewTransaction{Postings: []client.Posting{{Debit: "ann", Credit: "fees", Amount: amount}}})
	}
	results := must(ledger.PostBatch(ctx, batch))
	trial := must(ledger.TrialBalance(ctx, url.Values{"limit": {"1"}}))
	hook := must(ledger.AddWebhook(ctx, "http://127.0.0.1:9/events"))
	hooks := len(must(ledger.Webhooks(ctx)))
	must(0, ledger.RemoveWebhook(ctx, hook.ID))
	listed := 0
	for _, err := range client.List[client.Account](ctx, ledger, "/accounts?type=liability", url.Values{"limit": {"1"}}) {
		listed += must(1, err)
	}
	pdf := must(ledger.Download(ctx, "/balance-sheet", url.Values{"format": {"pdf"}}))
	var raw []byte
	must(0, ledger.Do(ctx, "GET", "/balance-sheet?format=pdf", nil, &raw))
	must(0, ledger.Do(ctx, "GET", "/openapi.json", nil, nil))
	return append([]any{
		client.Code(empty),
		slices.Equal(must(ledger.Hold(ctx, hold.ID)).Captures, []string{captured.TransactionID}),
		results[0].Status,
		results[1].Code,
		must(ledger.Balances(ctx, url.Values{"prefix": {"sel"}}))[0].Balance,
		len(trial.Items),
		trial.Totals[0].Debits,
		must(ledger.IncomeStatement(ctx, nil)).Totals[0].Result,
		must(ledger.BalanceSheet(ctx, nil)).Totals[0].Assets,
		hook.Secret[:6],
		hooks,
		len(must(ledger.Webhooks(ctx))),
		listed,
		bytes.Equal(pdf, raw),
		string(pdf[:4]),
	}, refund(ctx, ledger, captured.TransactionID)...)
}

func refund(ctx context.Context, ledger *client.Client, capture string) []any {
	shares := must(client.Split(100, []int64{1, 0, 1, 1}))
	postings := []client.Posting{{Debit: "seller", Credit: "ann", Amount: shares[0]}, {Debit: "seller", Credit: "ann", Amount: shares[1]}}
	part := must(ledger.Reverse(ctx, capture, client.Reversal{Postings: postings}))
	original := must(ledger.Transaction(ctx, capture))
	return []any{shares, slices.Equal(original.Refunds, []string{part.ID}), original.Refundable[0].Amount, must(ledger.BalanceAt(ctx, "seller", part.CreatedAt))}
}

func collect(events iter.Seq2[client.Event, error]) (all []client.Event, failure *client.Error) {
	for e, err := range events {
		if !errors.As(err, &failure) {
			all = append(all, must(e, err))
		}
	}
	return all, failure
}

// mendWebhook takes a webhook through an outage. It returns what it has seen, and the three secrets that the webhook has had.
func mendWebhook(ctx context.Context, ledger *client.Client, receiver string) (seen []any, secrets []string) {
	hook := must(ledger.AddWebhookOfTypes(ctx, receiver+"/down", []string{"hold.created"}))
	delivery := func() *client.Delivery {
		time.Sleep(20 * time.Millisecond)
		return must(ledger.Webhook(ctx, hook.ID)).Delivery
	}
	must(ledger.OpenAccount(ctx, client.NewAccount{Name: "seller", Type: "liability", Currency: "EUR"}))
	must(ledger.PlaceHold(ctx, client.NewHold{Debit: "ann", Credit: "seller", Amount: 5}))
	failing := delivery()
	for failing.LastError == nil {
		failing = delivery()
	}
	second := must(ledger.RotateWebhookSecret(ctx, hook.ID, client.SecretRotation{}))
	changed := must(ledger.ChangeWebhook(ctx, hook.ID, client.WebhookChange{URL: receiver + "/up", Types: []string{"hold.created", "transaction.erased"}}))
	for delivery().Waiting > 0 {
		must(0, ledger.ResendEvents(ctx, hook.ID, client.EventRange{}))
	}
	third := must(ledger.RotateWebhookSecret(ctx, hook.ID, client.SecretRotation{OverlapSeconds: new(int64)}))
	events, _ := collect(ledger.EventsOfTypes(ctx, changed.Types, ""))
	id := events[0].ID
	must(0, ledger.ResendEvents(ctx, hook.ID, client.EventRange{From: id, Through: id}))
	_, empty := collect(ledger.EventsOfTypes(ctx, nil, ""))
	_, lost := collect(ledger.EventsOfTypes(ctx, changed.Types, "evt_0fffffffffffffff"))
	seen = []any{failing.Waiting, failing.LastError.Reason, failing.LastError.EventID == id, changed.Types, len(events), empty.Code, lost.Code, lost.LastEventID == id}
	return seen, []string{hook.Secret, second.Secret, third.Secret}
}

func verify(s *signed) map[string]any {
	header := http.Header{}
	for name, value := range s.Headers {
		header.Set(name, value)
	}
	event, err := client.VerifyWebhook(s.Secret, header, []byte(s.Body))
	if err != nil {
		return map[string]any{"code": client.Code(err)}
	}
	return map[string]any{"code": "ok", "message": event.Type}
}

func run(ledger *client.Client, c call) map[string]any {
	ctx, cancel := context.WithTimeout(context.Background(), time.Duration(c.TimeoutMs)*time.Millisecond)
	defer cancel()
	if c.Verify != nil {
		return verify(c.Verify)
	}
	if c.Receiver != "" {
		seen, secrets := mendWebhook(ctx, ledger, c.Receiver)
		return map[string]any{"code": "ok", "message": string(must(json.Marshal(seen))), "secrets": secrets}
	}
	if c.Tour {
		return map[string]any{"code": "ok", "message": string(must(json.Marshal(tour(ctx, ledger))))}
	}
	_, err := ledger.Post(ctx, c.Transaction, client.WithKey(c.IdempotencyKey))
	var failure *client.Error
	if errors.As(err, &failure) {
		return map[string]any{"code": failure.Code, "key": failure.Key, "final": failure.Final, "message": failure.Error()}
	}
	return must(map[string]any{"code": "ok"}, err)
}

func main() {
	ledgers := map[string]*client.Client{}
	for in := json.NewDecoder(os.Stdin); in.More(); {
		var c call
		must(0, in.Decode(&c))
		name := strings.Join(c.URLs, " ")
		if ledgers[name] == nil {
			ledgers[name] = must(client.New(client.Config{URLs: c.URLs, Key: c.Key, CA: c.CA}))
		}
		must(0, json.NewEncoder(os.Stdout).Encode(run(ledgers[name], c)))
	}
}
