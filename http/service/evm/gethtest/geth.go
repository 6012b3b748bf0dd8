// Package gethtest runs a real chain for tests: geth --dev with an ERC-20 token, and
// proxies before it that fail as nodes do. Model is a chain in memory for what geth --dev cannot show.
// The package shares no code with the rail that it judges.
package gethtest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/big"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"sync"
	"testing"
	"time"
)

const (
	version  = "1.17.12" // .ci/install reads this line.
	patience = time.Minute
	logTail  = 20_000 // bytes of geth's log that a failed test shows
)

// Chain is one process of geth. It seals a block for each transaction, and none while idle.
// What it cannot do fails the test.
type Chain struct {
	URL    string
	Token  string // address of the contract
	Issuer string // holds all coins and tokens at first

	t       testing.TB
	front   *httptest.Server // of all proxies: no other test gets a port that is still called
	proxies *http.ServeMux
	sending *sync.Mutex   // one transaction of the issuer at a time
	visible *sync.RWMutex // proxies wait for the end of a reorganisation
}

var client = &http.Client{Timeout: patience, Transport: &http.Transport{MaxIdleConnsPerHost: 32, IdleConnTimeout: patience, DisableCompression: true}}

var listening = regexp.MustCompile(`HTTP server started\s+endpoint=(\S+) auth=false`)

// Start runs geth until the test ends, and deploys the token.
func Start(t testing.TB, flags ...string) *Chain {
	t.Helper()
	c := &Chain{t: t, sending: new(sync.Mutex), visible: new(sync.RWMutex), proxies: http.NewServeMux()}
	c.front = httptest.NewServer(c.proxies)
	t.Cleanup(func() { _ = c.front.Config.Close() }) // without waiting for calls that hang
	command := exec.Command(program(t), append([]string{
		"--dev", "--http", "--http.port=0", "--http.api=eth,net,dev,debug", "--ipcdisable", "--cache=64", "--txpool.nolocals", "--history.logs.disable",
	}, flags...)...)
	log, err := os.Create(filepath.Join(t.TempDir(), "geth.log"))
	c.check(err)
	// geth panics if debug_setHead deletes a block before its log indexer has heard of it. On one thread,
	// the system cannot leave the indexer waiting while geth goes on answering calls.
	command.Stderr, command.Env = log, []string{"HOME=" + t.TempDir(), "TMPDIR=" + t.TempDir(), "GOMAXPROCS=1"}
	c.check(command.Start())
	t.Cleanup(func() {
		_, _, _ = command.Process.Kill(), command.Wait(), log.Close()
		if t.Failed() {
			text, _ := os.ReadFile(log.Name()) // Without it, the state of the process still helps.
			t.Logf("geth has ended with %v. Its log ends:\n%s", command.ProcessState, text[max(0, len(text)-logTail):])
		}
	})
	c.await("geth listens", func() bool {
		text, err := os.ReadFile(log.Name())
		if c.check(err); bytes.Contains(text, []byte("Fatal:")) {
			t.Fatalf("geth does not start:\n%s", text)
		}
		if found := listening.FindSubmatch(text); found != nil {
			c.URL = "http://" + string(found[1])
		}
		return c.URL != ""
	})
	c.Issuer = Ask[[]string](c, "eth_accounts")[0]
	c.awaitSealer()
	c.Token = c.deploy()
	return c
}

// awaitSealer waits until geth seals blocks. It may answer calls before its sealer listens for
// transactions, and one that arrives that early stays in the pool without a receipt.
func (c *Chain) awaitSealer() {
	c.t.Helper()
	var asked time.Time
	c.await("the first block", func() bool {
		if c.Head() > 0 {
			return true
		}
		if time.Since(asked) > time.Second {
			c.askForBlock()
			asked = time.Now()
		}
		return false
	})
}

// askForBlock orders a withdrawal to a new address. The issuer begins with nearly the largest balance, which one would overflow.
func (c *Chain) askForBlock() {
	Ask[any](c, "dev_addWithdrawal", map[string]string{"index": "0x0", "validatorIndex": "0x0", "address": NewAddress(), "amount": "0x1"})
}

// program is where make geth has put it.
func program(t testing.TB) string {
	t.Helper()
	cache, _ := os.UserCacheDir() // without one nothing is found
	path, err := exec.LookPath(filepath.Join(cache, "coffer", "geth-"+version, "geth"))
	if err != nil && os.Getenv("FAULTS") != "" {
		t.Fatal(err)
	}
	if err != nil {
		t.Skip("needs geth " + version + ": make geth builds it")
	}
	return path
}

// For is the same chain, failing another test.
func (c Chain) For(t testing.TB) *Chain {
	c.t = t
	return &c
}

// Ask makes a call that has to succeed, and decodes its result.
func Ask[T any](c *Chain, method string, params ...any) (result T) {
	c.t.Helper()
	answer := c.Try(method, params...)
	if answer.Error != nil {
		c.t.Fatalf("%s%v: %s", method, params, answer.Error.Message)
	}
	c.check(json.Unmarshal(answer.Result, &result))
	return result
}

// Try makes a call that may fail.
func (c *Chain) Try(method string, params ...any) (answer Answer) {
	body, _ := json.Marshal(map[string]any{"jsonrpc": "2.0", "id": 1, "method": method, "params": params}) // plain values
	response, err := client.Post(c.URL, "application/json", bytes.NewReader(body))
	if err != nil {
		return Refusal(err.Error())
	}
	defer response.Body.Close()
	if err := json.NewDecoder(response.Body).Decode(&answer); err != nil {
		return Refusal(err.Error())
	}
	return answer
}

// Head is the number of the newest block.
func (c *Chain) Head() uint64 { return number(Ask[string](c, "eth_blockNumber")).Uint64() }

// Nonce counts the mined transactions of a sender.
func (c *Chain) Nonce(sender string) uint64 {
	return number(Ask[string](c, "eth_getTransactionCount", sender, "latest")).Uint64()
}

// Mine adds blocks that need no transaction.
func (c *Chain) Mine(blocks int) {
	c.t.Helper()
	for range blocks {
		head := c.Head()
		c.askForBlock()
		c.await("a block", func() bool { return c.Head() > head })
	}
}

// Reorganise replaces all blocks after one by a longer branch without their transactions.
// Behind a proxy this is one step.
func (c *Chain) Reorganise(after uint64) {
	c.t.Helper()
	c.visible.Lock()
	defer c.visible.Unlock()
	depth := c.Head() - after
	Ask[any](c, "debug_setHead", fmt.Sprintf("%#x", after))
	if head := c.Head(); head != after {
		c.t.Fatalf("geth went back to block %d, not to %d", head, after)
	}
	c.Mine(int(depth) + 1)
}

func (c *Chain) await(what string, holds func() bool) {
	c.t.Helper()
	for began := time.Now(); !holds(); time.Sleep(10 * time.Millisecond) {
		if time.Since(began) > patience {
			c.t.Fatalf("%s: not within %v", what, patience)
		}
	}
}

func (c *Chain) check(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func number(hex string) *big.Int {
	n, _ := new(big.Int).SetString(hex, 0)
	return n
}
