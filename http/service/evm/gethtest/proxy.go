package gethtest

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"slices"
	"sync"
)

// Broadcast is the method that hands signed bytes to a node.
const Broadcast = "eth_sendRawTransaction"

// Call is one request of JSON-RPC, alone or of a batch.
type Call struct {
	ID     json.RawMessage
	Method string
	Params []any
	Gone   <-chan struct{} `json:"-"` // closed when the caller has hung up

	chain *Chain
}

// Forward asks the real node.
func (c Call) Forward() Answer {
	c.chain.visible.RLock()
	defer c.chain.visible.RUnlock()
	return c.chain.Try(c.Method, c.Params...)
}

// Answer is a result or an error. With neither, a proxy breaks the connection.
type Answer struct {
	Version string          `json:"jsonrpc"`
	ID      json.RawMessage `json:"id"`
	Result  json.RawMessage `json:"result,omitempty"`
	Error   *Failure        `json:"error,omitempty"`
}

// Failure is an error of JSON-RPC.
type Failure struct {
	Code    int    `json:"code"`
	Message string `json:"message"`
	Data    any    `json:"data,omitempty"`
}

// Result answers with a plain value.
func Result(value any) Answer {
	text, _ := json.Marshal(value)
	return Answer{Result: text}
}

// Refusal answers with an error.
func Refusal(message string) Answer { return Answer{Error: &Failure{Code: -32000, Message: message}} }

// Fault answers in place of the node, many calls at once.
type Fault func(Call) Answer

// Hang never answers.
func Hang(call Call) Answer {
	<-call.Gone
	return Answer{}
}

// Proxy stands before a chain, and remembers what it was asked.
type Proxy struct {
	URL string

	chain   *Chain
	mu      sync.Mutex
	fault   Fault
	methods []string
	met     int
	calls   map[string]int
	signed  []string
}

// NewProxy serves until the chain's test ends.
func NewProxy(c *Chain) *Proxy {
	path := "/" + rand.Text()
	p := &Proxy{URL: c.front.URL + path, chain: c, calls: map[string]int{}}
	c.proxies.HandleFunc(path, p.serve)
	c.t.Cleanup(func() { p.Inject(Hang) })
	return p
}

// Inject replaces the present fault by one of some methods, or of all if none is named.
func (p *Proxy) Inject(fault Fault, methods ...string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.fault, p.methods, p.met = fault, methods, 0
}

// Heal forwards all further calls.
func (p *Proxy) Heal() { p.Inject(Call.Forward) }

// Met counts the calls that have met the present fault.
func (p *Proxy) Met() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.met
}

// Calls counts all calls so far, by method.
func (p *Proxy) Calls() map[string]int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return maps.Clone(p.calls)
}

// Signed are the different transactions that were broadcast, in hex, whether or not the chain got them.
func (p *Proxy) Signed() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.signed)
}

func (p *Proxy) serve(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	batch := bytes.HasPrefix(body, []byte("["))
	if !batch {
		body = []byte("[" + string(body) + "]")
	}
	var calls []Call
	if err != nil || json.Unmarshal(body, &calls) != nil || len(calls) == 0 {
		http.Error(w, "no JSON-RPC", http.StatusBadRequest)
		return
	}
	var answers []Answer
	for _, call := range calls {
		call.chain, call.Gone = p.chain, r.Context().Done()
		answer := p.admit(call)(call)
		if answer.Result == nil && answer.Error == nil {
			panic(http.ErrAbortHandler)
		}
		answer.Version, answer.ID = "2.0", call.ID
		answers = append(answers, answer)
	}
	var out any = answers
	if !batch {
		out = answers[0]
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(out) // the caller may be dead
}

// admit records a call and says who answers it.
func (p *Proxy) admit(call Call) Fault {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.calls[call.Method]++
	if call.Method == Broadcast && !slices.Contains(p.signed, call.Params[0].(string)) {
		p.signed = append(p.signed, call.Params[0].(string))
	}
	if p.fault == nil || len(p.methods) > 0 && !slices.Contains(p.methods, call.Method) {
		return Call.Forward
	}
	p.met++
	return p.fault
}
