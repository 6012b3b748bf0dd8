// This program moves money with the Go client until its standard input ends. It prints the id of each
// transaction that it was told of, and stops at the first error. It gives no references, so only the
// client keeps a call from counting twice.
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"os"
	"strings"
	"sync"
	"time"

	"coffer/http/ledger/client"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	ctx := context.Background()
	ledger := must(client.New(client.Config{URLs: strings.Fields(os.Getenv("URLS")), Key: os.Getenv("KEY")}))
	must(ledger.OpenAccount(ctx, client.NewAccount{Name: "bank", Type: "asset", Currency: "EUR"}))
	must(ledger.OpenAccount(ctx, client.NewAccount{Name: "ann", Type: "liability", Currency: "EUR"}))
	running, stop := context.WithCancel(ctx)
	var callers sync.WaitGroup
	for range 16 {
		callers.Add(1)
		go func() {
			defer callers.Done()
			for round := 0; running.Err() == nil; round++ {
				fmt.Println(must(ledger.Post(ctx, client.NewTransaction{Postings: []client.Posting{{Debit: "bank", Credit: "ann", Amount: 100}}})).ID)
				if round%10 == 0 {
					hold := must(ledger.PlaceHold(ctx, client.NewHold{Debit: "ann", Credit: "bank", Amount: 30}))
					fmt.Println(must(ledger.CaptureHold(ctx, hold.ID, client.Capture{All: true})).TransactionID)
				}
				time.Sleep(20 * time.Millisecond)
			}
		}()
	}
	must(io.Copy(io.Discard, os.Stdin))
	stop()
	callers.Wait()
}
