package dev

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"coffer/fsm/ledger/book"
	"coffer/http/admin"
	"coffer/node/adminsocket"
)

// createBankKey makes a key that can also book lines and order payouts, unlike the first key of a ledger.
func createBankKey(ctx context.Context, dataDir string, first admin.LedgerKey) (key admin.LedgerKey, err error) {
	wanted := admin.NewLedgerKey{Scopes: append(first.Scopes, book.BookLines, book.Pay)}
	err = adminsocket.NewCaller(dataDir).Call(ctx, http.MethodPost, "/admin/v1/ledgers/"+tourLedger+"/keys", wanted, &key)
	return key, err
}

func bind(ctx context.Context, dataDir string, wanted admin.Bind) error {
	return adminsocket.NewCaller(dataDir).Call(ctx, http.MethodPost, "/admin/v1/payments/bind", wanted, &admin.Bound{})
}

func linkPath(verb string) string { return "/admin/v1/link/" + verb + "?tenant=" + tourLedger }

func startLink(ctx context.Context, dataDir, send, fetch string) error {
	caller := adminsocket.NewCaller(dataDir)
	values := admin.LinkValues{Send: send, Fetch: fetch, Trust: "channel", Every: "1s"}
	if err := caller.Call(ctx, http.MethodPost, linkPath("set"), values, &admin.LinkChanged{}); err != nil {
		return err
	}
	return caller.Call(ctx, http.MethodPost, linkPath("start"), struct{}{}, &admin.LinkChanged{})
}

// runLink returns when the link has sent and fetched, or when the context has ended.
func runLink(ctx context.Context, dataDir string) error {
	caller := adminsocket.NewCaller(dataDir)
	var run admin.LinkRun
	var progress admin.LinkProgress
	err := caller.Call(ctx, http.MethodPost, linkPath("run"), struct{}{}, &run)
	for err == nil && !progress.Done {
		<-time.After(50 * time.Millisecond)
		err = caller.Call(ctx, http.MethodGet, fmt.Sprintf("%s&send=%d&fetch=%d", linkPath("run"), run.Send, run.Fetch), nil, &progress)
	}
	return err
}
