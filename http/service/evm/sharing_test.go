package evm

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/api"
	"coffer/http/service/evm/eth"
	"coffer/http/service/evm/gethtest"
	"coffer/store"
)

// gate stands before a chain in memory. It counts the calls, and can answer them in its place.
type gate struct {
	chain *gethtest.Model

	mu     sync.Mutex
	calls  int
	answer func(request string) *http.Response // nil or a nil response lets a call through
}

// anyToken matches the addresses for which the chain's one token answers.
var anyToken = regexp.MustCompile(`0x55555555[0-9a-f]{32}`)

func (g *gate) RoundTrip(r *http.Request) (*http.Response, error) {
	request := must(io.ReadAll(r.Body))
	r.Body = io.NopCloser(bytes.NewReader(anyToken.ReplaceAll(request, []byte(gethtest.ModelToken))))
	g.mu.Lock()
	g.calls++
	var response *http.Response
	if g.answer != nil {
		response = g.answer(string(request))
	}
	g.mu.Unlock()
	if response != nil {
		return response, nil
	}
	return g.chain.RoundTrip(r)
}

func (g *gate) set(answer func(request string) *http.Response) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.answer = answer
}

// callsDuring counts the calls while some time passes.
func (g *gate) callsDuring(span time.Duration) int {
	count := func() int {
		g.mu.Lock()
		defer g.mu.Unlock()
		return g.calls
	}
	before := count()
	time.Sleep(span)
	return count() - before
}

func responseOf(status int, body string, header ...string) *http.Response {
	response := &http.Response{StatusCode: status, Header: http.Header{}, Body: io.NopCloser(strings.NewReader(body))}
	if len(header) == 2 {
		response.Header.Set(header[0], header[1])
	}
	return response
}

// mall is many customers with one URL, whose workers run side by side. The chain gets a block every 0.45 seconds.
type mall struct {
	*bank.Bank
	gate      *gate
	customers []hotwallet.Opening
	turn      chan struct{} // The bank serves one goroutine at a time.
}

// mallLeader lets the workers of a mall use its bank in turn.
type mallLeader struct {
	leader
	turn chan struct{}
}

func (l mallLeader) Read(ctx context.Context, level fsm.Level, read func(*store.View) error) error {
	l.turn <- struct{}{}
	defer func() { <-l.turn }()
	return l.leader.Read(ctx, level, read)
}

func (l mallLeader) Caller(ctx context.Context) fsm.Caller {
	l.turn <- struct{}{}
	defer func() { <-l.turn }()
	return l.leader.Caller(ctx)
}

func (l mallLeader) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	l.turn <- struct{}{}
	defer func() { <-l.turn }()
	return l.leader.Propose(ctx, r)
}

func inMall(t *testing.T, customers int, tokenOf func(i int) string, test func(m *mall), manners ...func(*gethtest.Model)) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(timeOf(fsmtest.Start)))
		m := &mall{Bank: bank.New(t, fsmtest.Options{Unchecked: true}, mallDesk), gate: &gate{chain: gethtest.NewModel()}, turn: make(chan struct{}, 1)}
		m.gate.chain.Mine(1)
		m.gate.chain.Finalized = 1
		m.gate.chain.Delay = 30 * time.Millisecond
		for _, set := range manners {
			set(m.gate.chain)
		}
		m.As(fsm.Actor{Kind: fsm.Node, ID: "node-1"})
		keys := must(NewKeys(oldKey))
		for i := range customers {
			id := fmt.Sprintf("%024x", i+1)
			hot, _ := keys.Address(id, hotwallet.HotName(0))
			m.customers = append(m.customers, hotwallet.Opening{Customer: id, Token: tokenOf(i), Hot: hotwallet.Key{Address: hot}})
			fsmtest.Must(m.Machine, mallOpen, m.customers[i])
		}
		ctx, stop := context.WithCancel(t.Context())
		var running sync.WaitGroup
		defer running.Wait()
		defer stop()
		running.Go(func() { m.mine(ctx) })
		rail := &Rail{keys, api.Services{Logger: slog.New(slog.DiscardHandler)}}
		observer := Observer{Alert: func(string, ...any) {}, Sent: func(string) {}}
		all := &sources{}
		for _, c := range m.customers {
			w := newWorker(rail, mallLeader{leader{m.Proposer(), m.Bank}, m.turn}, observer, c.Customer, all)
			w.node = must(dial("http://model.invalid", &http.Client{Transport: m.gate}))
			w.node.source = all.at("http://model.invalid")
			running.Go(func() { w.work(ctx, nil) })
		}
		time.Sleep(10 * time.Second)
		test(m)
	})
}

var (
	mallOpen = fsm.Command[hotwallet.Opening, hotwallet.Customer]{Name: "mall.open/1"}
	mallDesk = fsm.Module{Name: "mall", Commands: []fsm.Handler{fsm.Handle(mallOpen, hotwallet.Open), fsm.Handle(payCommand, hotwallet.Pay)}}
)

func oneToken(int) string { return gethtest.ModelToken }

func (m *mall) mine(ctx context.Context) {
	for ctx.Err() == nil {
		m.gate.chain.Mine(1)
		await(ctx, 450*time.Millisecond, nil)
	}
}

func (m *mall) look(read func(*store.View)) {
	m.turn <- struct{}{}
	defer func() { <-m.turn }()
	m.Read(read)
}

// states counts the customers by their balance and their problems. Hot wallets have no coins here, so GAS_LOW is left out.
func (m *mall) states() map[string]int {
	counts := map[string]int{}
	m.look(func(v *store.View) {
		for c := range hotwallet.Customers(v) {
			state := c.Standing(v).Balance.Format(18)
			for _, p := range c.Problems {
				if p.Code != hotwallet.GasLow {
					state += " " + string(p.Code)
				}
			}
			counts[state]++
		}
	})
	return counts
}

func (m *mall) giveEach(tokens string) {
	for _, c := range m.customers {
		m.gate.chain.Give(c.Hot.Address, tokens)
	}
}

func (m *mall) alarms() (reasons []string) {
	m.look(func(v *store.View) {
		for _, a := range hotwallet.Alarms(v) {
			reasons = append(reasons, a.Reason)
		}
	})
	return reasons
}

func TestTwoHundredIdleCustomersMakeAtMostTwiceTheCallsOfOne(t *testing.T) {
	for name, c := range map[string]struct {
		tokenOf func(int) string
		noLogs  bool
	}{
		"one token":        {oneToken, false},
		"a token for each": {func(i int) string { return fmt.Sprintf("0x55555555%032x", i) }, false},
		"without logs":     {oneToken, true},
	} {
		t.Run(name, func(t *testing.T) {
			calls := map[int]int{}
			for _, customers := range []int{1, 200} {
				inMall(t, customers, c.tokenOf, func(m *mall) {
					calls[customers] = m.gate.callsDuring(15 * time.Second)
					m.Equal(m.states(), map[string]int{"0": customers})
				}, func(m *gethtest.Model) { m.NoLogs = c.noLogs })
			}
			t.Logf("calls by the number of customers: %v", calls)
			if calls[1] == 0 || calls[200] > 2*calls[1] {
				t.Errorf("one customer makes %d calls, and 200 make %d", calls[1], calls[200])
			}
		})
	}
}

func TestEachCustomerOfOneNodeGetsItsDepositsAndFollowsAReorganisation(t *testing.T) {
	inMall(t, 10, oneToken, func(m *mall) {
		m.giveEach("7")
		time.Sleep(4 * time.Second)
		m.Equal(m.states(), map[string]int{"7": 10})
		fork := m.gate.chain.Head()
		m.giveEach("1")
		time.Sleep(4 * time.Second)
		m.Equal(m.states(), map[string]int{"8": 10})
		m.gate.chain.Reorganise(fork)
		time.Sleep(4 * time.Second)
		m.Equal(m.states(), map[string]int{"7": 10})
	})
}

func TestTheWalletsOfIdleCustomersAreReadInTurn(t *testing.T) {
	inMall(t, 10, oneToken, func(m *mall) {
		for _, c := range m.customers {
			m.gate.chain.Fund(c.Hot.Address, plenty) // Coins leave no log.
		}
		time.Sleep(11 * 3 * time.Second)
		m.look(func(v *store.View) {
			for c := range hotwallet.Customers(v) {
				m.Equal(c.Coins.Format(18), "1")
			}
		})
	})
}

func TestAnIdleCustomerSignsWithoutWaitingForItsTurn(t *testing.T) {
	inMall(t, 10, oneToken, func(m *mall) {
		m.giveEach("7")
		time.Sleep(4 * time.Second)
		m.turn <- struct{}{}
		for _, c := range m.customers {
			m.gate.chain.Fund(c.Hot.Address, plenty)
			fsmtest.Must(m.Machine, payCommand, hotwallet.Order{Customer: c.Customer, User: ann, To: payee, Amount: "2"})
		}
		<-m.turn
		time.Sleep(6 * time.Second)
		m.Equal(m.gate.chain.Balance(payee), "20")
		m.Equal(m.states(), map[string]int{"5": 10})
	})
}

func TestAllCustomersBackOffFromANodeThatLimitsTheRate(t *testing.T) {
	inError := func(code int, message string) func(string) *http.Response {
		return func(string) *http.Response {
			return responseOf(http.StatusOK, fmt.Sprintf(`{"error":{"code":%d,"message":%q}}`, code, message))
		}
	}
	for name, c := range map[string]struct {
		answer    func(string) *http.Response
		mostCalls int
	}{
		"by its status":     {func(string) *http.Response { return responseOf(http.StatusTooManyRequests, "") }, 8},
		"with Retry-After":  {func(string) *http.Response { return responseOf(http.StatusTooManyRequests, "", "Retry-After", "150") }, 1},
		"by EIP-1474":       {inError(-32005, "limit exceeded"), 8},
		"by the code 429":   {inError(429, "capacity exceeded"), 8},
		"only by its words": {inError(-32000, "Rate limit reached"), 8},
	} {
		t.Run(name, func(t *testing.T) {
			inMall(t, 10, oneToken, func(m *mall) {
				m.gate.set(c.answer)
				m.giveEach("7")
				if calls := m.gate.callsDuring(2 * time.Minute); calls > c.mostCalls {
					t.Errorf("the node gets %d calls in two minutes, want at most %d", calls, c.mostCalls)
				}
				m.Equal(m.states(), map[string]int{"0 RPC_UNAVAILABLE": 10})
				m.gate.set(nil)
				time.Sleep(90 * time.Second)
				m.Equal(m.states(), map[string]int{"7": 10})
			})
		})
	}
}

func TestCustomersCatchUpTogetherWithinTheLimitOfAPublicNode(t *testing.T) {
	inMall(t, 30, oneToken, func(m *mall) {
		m.gate.set(func(string) *http.Response { return responseOf(http.StatusBadGateway, "") })
		time.Sleep(2 * time.Minute)
		m.giveEach("7")
		var second int64
		var asked int
		m.gate.set(func(string) *http.Response { // BNB Smart Chain's public node allows 10,000 calls in five minutes.
			if now := time.Now().Unix(); now != second {
				second, asked = now, 0
			}
			if asked++; asked > 33 {
				return responseOf(http.StatusTooManyRequests, "")
			}
			return nil
		})
		time.Sleep(90 * time.Second)
		m.Equal(m.states(), map[string]int{"7": 30})
	}, func(m *gethtest.Model) { m.NoLogs = true })
}

func TestAChainThatIsNotReadForTenMinutesRaisesOneAlarm(t *testing.T) {
	for name, answer := range map[string]func(string) *http.Response{
		"the node is down": func(string) *http.Response { return responseOf(http.StatusBadGateway, "") },
		"it shows no transfers": func(request string) *http.Response {
			if strings.Contains(request, "eth_getLogs") || strings.Contains(request, "eth_getBlockReceipts") {
				return responseOf(http.StatusOK, `{"error":{"code":-32601,"message":"no such method"}}`)
			}
			return nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			inMall(t, 2, oneToken, func(m *mall) {
				m.gate.set(answer)
				time.Sleep(9*time.Minute + 50*time.Second)
				m.Equal(m.alarms(), []string(nil))
				time.Sleep(40 * time.Second)
				m.Equal(m.alarms(), []string{"the blockchain of 2 customers of MyPayVerse, of which this is the first, has not been read for ten minutes, " +
					"so no deposit is booked; check the RPC node at the customer's rpcUrl"})
				m.gate.set(nil)
				time.Sleep(time.Minute)
				m.Equal(m.alarms(), []string(nil))
			})
		})
	}
}

func TestALimitOnSomethingElseThanTheRateStopsNobody(t *testing.T) {
	for method, message := range map[string]string{
		"eth_getLogs": "limit exceeded", "eth_getBlockReceipts": "limit exceeded", "eth_estimateGas": "Transaction gas limit cap exceeded",
	} {
		_, isLimited := limitOf(method, &eth.CallError{Code: -32005, Message: message})
		equal(t, method+" is limited", isLimited, false)
	}
}

func TestANewCustomerIsReadFromTheFinalizedBlock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		chain := gethtest.NewModel()
		chain.Mine(1000)
		time.Sleep(time.Minute)
		node := must(dial("http://model.invalid", &http.Client{Transport: chain}))
		start := func() uint64 {
			created := hotwallet.Customer{CreatedAt: store.TimeOf(time.Now())}
			return must(node.contact(t.Context(), created, hotwallet.Chain{ID: 56}, must(node.head(t.Context())))).Start.Number
		}
		chain.Finalized = 998
		equal(t, "the start", start(), uint64(998))
		chain.NoFinal = new(gethtest.Refusal("unsupported block tag"))
		equal(t, "the start without the tag", start(), uint64(760))
	})
}

func TestAPassTakesNoAnswerThatWasAskedForBeforeItsOwnLastCallEnded(t *testing.T) {
	r := newRound(nil)
	first, second := &place{round: r}, &place{round: r}
	asked := 0
	ask := func(p *place, question string) any {
		return must(p.share(t.Context(), question, func() (any, error) {
			asked++
			return asked, nil
		}))
	}
	equal(t, "the first pass", []any{ask(first, "head"), ask(first, "logs"), ask(first, "head")}, []any{1, 2, 3})
	equal(t, "the second pass", []any{ask(second, "head"), ask(second, "logs"), ask(second, "balance"), ask(second, "head")}, []any{1, 2, 4, 5})
}
