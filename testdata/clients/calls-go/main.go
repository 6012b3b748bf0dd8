// This program makes the call that each line of its standard input describes, and prints a line with its result.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"log"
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
	captured := must(ledger.CaptureHold(ctx, hold.ID, client.Capture{Also: []client.Posting{{Debit: "seller", Credit: "fees", Amount: 50}}}))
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
	return []any{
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
	}
}

func run(ledger *client.Client, c call) map[string]any {
	ctx, cancel := context.WithTimeout(context.Background(), time.Duration(c.TimeoutMs)*time.Millisecond)
	defer cancel()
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
