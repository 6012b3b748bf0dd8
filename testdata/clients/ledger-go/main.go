// Command ledger-go moves money with a client that oapi-codegen has generated from the
// document of the ledger API: more minor units than 32 bits hold.
package main

import (
	"context"
	"log"
	"net/http"
	"os"

	"client/api"
)

func main() {
	ctx := context.Background()
	c := must(api.NewClientWithResponses(os.Getenv("COFFER_URL"), api.WithRequestEditorFn(func(_ context.Context, r *http.Request) error {
		r.Header.Set("Authorization", "Bearer "+os.Getenv("KEY"))
		return nil
	})))
	for name, kind := range map[string]api.LedgerOpenRequestType{"bank": "asset", "customers:ann": "liability", "fees": "revenue"} {
		if opened := must(c.OpenAccountWithResponse(ctx, nil, api.LedgerOpenRequest{Name: name, Type: kind, Currency: "EUR"})); opened.JSON201 == nil {
			log.Fatalf("a new account answers %s", opened.Body)
		}
	}
	posted := must(c.PostTransactionWithResponse(ctx, nil, api.LedgerDraft{Postings: []api.LedgerPosting{
		{Debit: "bank", Credit: "customers:ann", Amount: 6_000_000_000}, {Debit: "customers:ann", Credit: "fees", Amount: 400},
	}}))
	if posted.JSON201 == nil {
		log.Fatalf("the transaction answers %s", posted.Body)
	}
	held := must(c.PlaceHoldWithResponse(ctx, nil, api.LedgerPlaceRequest{Debit: "customers:ann", Credit: "fees", Amount: 1000}))
	if held.JSON201 == nil {
		log.Fatalf("the hold answers %s", held.Body)
	}
	must(c.CaptureHoldWithResponse(ctx, held.JSON201.Id, nil, api.LedgerCaptureRequest{Amount: new(api.LedgerAmount(600))}))
	if ann := must(c.GetAccountWithResponse(ctx, "customers:ann", nil)); ann.JSON200 == nil || ann.JSON200.Available != 5_999_999_000 {
		log.Fatalf("the account answers %s", ann.Body)
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
