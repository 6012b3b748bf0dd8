package gethtest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math/big"
	"net/http"
	"sync"
	"time"
)

// ModelToken is the address of the token of a Model. It has 18 decimals.
const ModelToken = "0x5555555555555555555555555555555555555555"

// Model is a chain in memory, for what public endpoints do and geth --dev does not. It opens no
// socket, so it works under testing/synctest. Set its fields between calls.
type Model struct {
	ChainID   uint64
	Finalized uint64        // the block that the tag names
	NoFinal   *Answer       // in place of that block
	Behind    uint64        // blocks that the node behind the balancer lacks
	NoLogs    bool          // eth_getLogs is refused, as by the public endpoints of BNB Smart Chain
	Receipts  int           // blocks whose receipts it gives in a second; 0 is no limit
	Delay     time.Duration // of each call
	TokenFee  int64         // in basis points. As with Tether, it has a log of its own, before the recipient's.
	L1Fee     int64         // wei for each transaction; above 0 the chain is a rollup of the OP Stack
	MinTip    int64         // below which the pool takes nothing
	PoolFull  bool

	mu       sync.Mutex
	blocks   []*modelBlock
	pool     []modelTransaction
	variants map[string]bool
	serial   int
	second   int64 // in which so many receipts were asked for
	asked    int
}

type object = map[string]any

// modelBlock has the state after its transactions.
type modelBlock struct {
	number        uint64
	hash          string
	at            time.Time
	transactions  []object // that were broadcast
	receipts      []object
	logs          []object
	coins, tokens amounts
	nonces        map[string]uint64
}

type amounts map[string]*big.Int

func (a amounts) of(holder string) *big.Int {
	if a[holder] == nil {
		return new(big.Int)
	}
	return a[holder]
}

func (a amounts) move(from, to string, amount *big.Int) {
	a[from] = new(big.Int).Sub(a.of(from), amount)
	a[to] = new(big.Int).Add(a.of(to), amount)
}

// modelIssuer has no limit, and gets all fees.
const modelIssuer = "0xfefefefefefefefefefefefefefefefefefefefe"

// NewModel returns BNB Smart Chain with its first block.
func NewModel() *Model {
	genesis := &modelBlock{
		hash:   fmt.Sprintf("0x%064x", 1),
		at:     time.Unix(0, 0),
		coins:  amounts{},
		tokens: amounts{},
		nonces: map[string]uint64{},
	}
	return &Model{ChainID: 56, blocks: []*modelBlock{genesis}, variants: map[string]bool{}, serial: 1}
}

// Head is the number of the newest block.
func (m *Model) Head() uint64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.newest().number
}

// Mine adds blocks, of which the first has the transactions of the pool.
func (m *Model) Mine(blocks int) {
	for range blocks {
		m.mine(m.includePool)
	}
}

// Give mines a block in which the issuer sends whole tokens.
func (m *Model) Give(to, tokens string) {
	m.mine(func(b *modelBlock) { m.execute(b, m.newHash(), modelIssuer, to, base(tokens)) })
}

// Fund mines a block after which an address has exactly so many wei.
func (m *Model) Fund(to string, wei int64) {
	m.mine(func(b *modelBlock) { b.coins[to] = big.NewInt(wei) })
}

// Reorganise replaces all blocks after one by as many without their transactions.
func (m *Model) Reorganise(after uint64) {
	m.mu.Lock()
	depth := m.newest().number - after
	m.blocks = m.blocks[:after+1]
	m.mu.Unlock()
	m.Mine(int(depth))
}

// Balance is the whole tokens of an address.
func (m *Model) Balance(holder string) string {
	m.mu.Lock()
	defer m.mu.Unlock()
	return whole(fmt.Sprintf("%#x", m.newest().tokens.of(holder)))
}

// Variants counts the different transactions that were broadcast, taken or not.
func (m *Model) Variants() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return len(m.variants)
}

// RoundTrip answers one call of JSON-RPC.
func (m *Model) RoundTrip(r *http.Request) (*http.Response, error) {
	var call Call
	if err := json.NewDecoder(r.Body).Decode(&call); err != nil {
		return nil, err
	}
	time.Sleep(m.Delay)
	m.mu.Lock()
	answer := m.answer(call.Method, call.Params)
	m.mu.Unlock()
	answer.Version = "2.0"
	answer.ID = call.ID
	body, err := json.Marshal(answer)
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(bytes.NewReader(body))}, err
}

func (m *Model) newest() *modelBlock { return m.blocks[len(m.blocks)-1] }

func (m *Model) newHash() string {
	m.serial++
	return fmt.Sprintf("0x%064x", m.serial)
}

func (m *Model) mine(fill func(*modelBlock)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	last := m.newest()
	b := &modelBlock{
		number: last.number + 1, hash: m.newHash(), at: time.Now(),
		coins: maps.Clone(last.coins), tokens: maps.Clone(last.tokens), nonces: maps.Clone(last.nonces),
	}
	fill(b)
	m.blocks = append(m.blocks, b)
}
