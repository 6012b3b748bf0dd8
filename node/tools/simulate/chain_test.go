package simulate

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"math/big"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"

	"coffer/http/service/evm/gethtest"
)

// chain is a blockchain in memory with its RPC node, which listens on loopback.
type chain struct {
	server *httptest.Server

	mu         sync.Mutex
	model      *gethtest.Model
	isAway     bool
	broadcasts [][]byte // the requests, whatever their answers
}

func newChain() *chain {
	c := &chain{model: gethtest.NewModel()}
	c.server = httptest.NewServer(c)
	return c
}

func (c *chain) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	request, _ := io.ReadAll(r.Body) // A request that is cut short is no JSON.
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isAway {
		w.WriteHeader(http.StatusBadGateway)
		return
	}
	if bytes.Contains(request, []byte(gethtest.Broadcast)) {
		c.broadcasts = append(c.broadcasts, request)
	}
	_, _ = w.Write(c.answer(request)) // The node asks again.
}

func (c *chain) answer(request []byte) []byte {
	response, err := c.model.RoundTrip(httptest.NewRequest(http.MethodPost, "/", bytes.NewReader(request)))
	if err != nil {
		return nil
	}
	defer func() { _ = response.Body.Close() }() // It is in memory.
	body, _ := io.ReadAll(response.Body)         // Likewise.
	return body
}

// change runs between two calls of the node.
func (c *chain) change(do func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	do()
}

func (c *chain) setAway(isAway bool) {
	c.change(func() { c.isAway = isAway })
}

// mine mines the pool, and makes all blocks final.
func (c *chain) mine() {
	c.change(func() {
		c.model.Mine(2)
		c.model.Finalized = c.model.Head()
	})
}

// tokensOf writes millionths of a token as a decimal number.
func tokensOf(amount int64) string { return fmt.Sprintf("%d.%06d", amount/1e6, amount%1e6) }

// millionthsOf reads a decimal number of tokens.
func (w *world) millionthsOf(tokens string) int64 {
	whole, fraction, _ := strings.Cut(tokens, ".")
	amount, err := strconv.ParseInt(whole+(fraction + "000000")[:6], 10, 64)
	w.must(err)
	return amount
}

// balance is the decimal number of tokens at an address.
func (c *chain) balance(address string) (tokens string) {
	c.change(func() { tokens = c.model.Balance(strings.ToLower(address)) })
	return tokens
}

// callDataOf is how the transfer of an order ends: with its recipient and its amount in base units. No two orders have one amount.
func callDataOf(o *order) string {
	return fmt.Sprintf("%s%064x", payeeAddresses[o.payee][2:], new(big.Int).Mul(big.NewInt(o.amount), big.NewInt(1e12)))
}

func (c *chain) hasSeen(o *order) (hasSeen bool) {
	data := []byte(callDataOf(o))
	c.change(func() {
		hasSeen = slices.ContainsFunc(c.broadcasts, func(request []byte) bool { return bytes.Contains(request, data) })
	})
	return hasSeen
}

// inPool counts the transactions of a sender that are not mined.
func (c *chain) inPool(sender string) uint64 {
	nonce := func(block string) uint64 {
		var answer struct{ Result string }
		request := fmt.Appendf(nil, `{"id":1,"method":"eth_getTransactionCount","params":[%q,%q]}`, sender, block)
		c.change(func() { _ = json.Unmarshal(c.answer(request), &answer) }) // The model always answers this.
		count, _ := strconv.ParseUint(answer.Result, 0, 64)
		return count
	}
	return nonce("pending") - nonce("latest")
}

// transfers counts the mined transfers of tokens, by what callDataOf returns.
func (c *chain) transfers() (map[string]int, error) {
	var answer struct {
		Result []struct {
			Topics []string
			Data   string
		}
	}
	var err error
	c.change(func() {
		request := fmt.Appendf(nil, `{"id":1,"method":"eth_getLogs","params":[{"fromBlock":"0x0","toBlock":"%#x"}]}`, c.model.Head())
		err = json.Unmarshal(c.answer(request), &answer)
	})
	counts := map[string]int{}
	for _, log := range answer.Result {
		recipient := log.Topics[2]
		counts[recipient[len(recipient)-40:]+strings.TrimPrefix(log.Data, "0x")]++
	}
	return counts, err
}
