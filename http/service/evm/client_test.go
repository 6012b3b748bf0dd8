package evm

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/ethereum/go-ethereum/common"

	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/service/evm/eth"
)

// answering is a node that says one thing to every call. Without a status it is away.
func answering(t *testing.T, status int, members string) client {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(status)
		fmt.Fprintf(w, `{"jsonrpc":"2.0","id":1,%s}`, members)
	}))
	if t.Cleanup(server.Close); status == 0 {
		server.Close()
	}
	return must(dial(server.URL+"/v3/api-key", server.Client()))
}

func TestOnlyTheTokenEndsAPayoutAndNoErrorShowsTheURL(t *testing.T) {
	for _, c := range []struct {
		status  int
		members string
		reverts bool
	}{
		{200, `"error":{"code":3,"message":"execution reverted: blocked"}`, true},
		{200, fmt.Sprintf(`"result":"0x%064x"`, 0), true},
		{200, `"error":{"code":-32005,"message":"limit of api-key exceeded"}`, false},
		{200, `"result":null`, false},
		{200, `"result":"api-key"`, false},
		{403, `"error":"api-key reverted to the free plan"`, false},
		{0, "", false},
	} {
		_, err := answering(t, c.status, c.members).try(t.Context(), hotAddress, transaction{}, 1)
		if err == nil || errors.Is(err, errReverts) != c.reverts || strings.Contains(err.Error(), "api-key") {
			t.Errorf("%d %s: %v", c.status, c.members, err)
		}
	}
}

func TestSilenceAboutTheHeadIsCheckedByItsHash(t *testing.T) {
	for members, want := range map[string]bool{
		`"error":{"code":-32000,"message":"unknown block"}`: true,
		`"result":[{}]`: true,
		`"result":[]`:   false,
		`"error":{"code":-32602,"message":"invalid params"}`: false,
	} {
		p := &pass{worker: &worker{node: answering(t, 200, members)}, head: header{Number: oneTransfer.BlockNumber + 1}}
		equal(t, members, p.lacksHead(t.Context(), []logEntry{oneTransfer}), want)
		p.head.LogsBloom = make([]byte, bloomBytes)
		equal(t, "a head without logs", p.lacksHead(t.Context(), nil), false)
	}
}

func TestBuiltInStandsForPublicHosts(t *testing.T) {
	for url, want := range map[string]bool{
		"https://bsc-dataseed.binance.org/": true, "http://user:key@node.example.org:8545": true, "http://8.8.8.8": true,
		"http://geth:8545": false, "http://127.0.0.1:8545": false, "http://10.1.2.3": false, "http://[::1]:8545": false,
	} {
		equal(t, url, BuiltIn(url), want)
	}
}

var (
	token       = eth.HexToAddress("0x55d398326f99059ff775485246999027b3197955")
	oneTransfer = logEntry{
		Address: token, Topics: []eth.Hash{transferTopic, eth.HexToHash(hotAddress), eth.HexToHash(userAddress)},
		Data: word([]byte{7}), TransactionHash: eth.Hash{1}, BlockNumber: 5, LogIndex: 9,
	}
)

func TestATransferIsPlacedAmongTheLogsOfItsToken(t *testing.T) {
	approval, foreign, removed, neighbour := oneTransfer, oneTransfer, oneTransfer, oneTransfer
	neighbour.LogIndex, neighbour.TransactionHash, neighbour.Topics = 5, eth.Hash{2}, nil
	approval.LogIndex, approval.Topics = 6, []eth.Hash{{0x8c}, {}, {}}
	foreign.LogIndex, foreign.Address = 7, eth.Address{1}
	removed.LogIndex, removed.Removed = 8, true
	equal(t, "transfers", transfers(lower(token), []logEntry{oneTransfer, approval, foreign, removed, neighbour, oneTransfer}),
		[]hotwallet.Log{{Hash: oneTransfer.TransactionHash.Hex(), Place: 1, Block: 5, From: hotAddress, To: userAddress, Amount: "7"}})
}

func TestSymbolsOfBothKinds(t *testing.T) {
	text := common.RightPadBytes([]byte("USD₮"), wordBytes)
	equal(t, "a word", parseSymbol(text), "USD₮")
	equal(t, "a string", parseSymbol(slices.Concat(word([]byte{32}), word([]byte{6}), text)), "USD₮")
}

func FuzzAnswers(f *testing.F) {
	f.Add(must(json.Marshal([]logEntry{oneTransfer})))
	f.Add([]byte("\xff\n"))
	f.Fuzz(func(t *testing.T, answer []byte) {
		if symbol := parseSymbol(answer); len(symbol) > wordBytes || !utf8.ValidString(symbol) {
			t.Errorf("symbol %q", symbol)
		}
		var entries []logEntry
		_ = json.Unmarshal(answer, &entries) // what it has read so far will do
		for _, l := range transfers(lower(token), entries) {
			if !l.Amount.Valid() {
				t.Errorf("amount %q", l.Amount)
			}
		}
	})
}
