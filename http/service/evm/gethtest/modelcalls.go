package gethtest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// Prices of a Model. Like BNB Smart Chain it has a base fee of 0.
const (
	modelPrice = 1000   // wei for a unit of gas
	modelGas   = 50_000 // of each transaction
)

const (
	feeOracle = "0x420000000000000000000000000000000000000f" // GasPriceOracle of the OP Stack
	getL1Fee  = "0x49948e0e"
	decimals  = "0x313ce567"
)

func quantity(n any) string { return fmt.Sprintf("%#x", n) }

func wordOf(n any) string { return fmt.Sprintf("0x%064x", n) }

func limitExceeded() Answer { return Answer{Error: &Failure{Code: -32005, Message: "limit exceeded"}} }

func (m *Model) answer(method string, params []any) Answer {
	switch method {
	case "eth_chainId":
		return Result(quantity(m.ChainID))
	case "eth_gasPrice":
		return Result(quantity(modelPrice))
	case "eth_estimateGas":
		return Result(quantity(modelGas))
	case "eth_getBlockByNumber":
		return m.header(params[0].(string), params[1] == true)
	case "eth_getBlockReceipts":
		return m.blockReceipts(params[0].(string))
	case "eth_getTransactionReceipt":
		return m.receipt(params[0].(string))
	case "eth_getLogs":
		return m.logs(params[0].(object))
	case Broadcast:
		return m.admit(params[0].(string))
	case "eth_getTransactionCount", "eth_getBalance", "eth_call":
		if method == "eth_getTransactionCount" && params[1] == "pending" {
			return Result(quantity(m.pendingNonce(params[0].(string))))
		}
		return m.state(method, params[0], m.block(params[1].(string)))
	}
	message := "the method " + method + " does not exist/is not available"
	return Answer{Error: &Failure{Code: -32601, Message: message}}
}

// visible are the blocks that the answering node has.
func (m *Model) visible() []*modelBlock { return m.blocks[:uint64(len(m.blocks))-m.Behind] }

// block is nil for one that the node does not have.
func (m *Model) block(tag string) *modelBlock {
	blocks := m.visible()
	head := uint64(len(blocks) - 1)
	switch tag {
	case "latest", "pending":
		return blocks[head]
	case "finalized":
		return blocks[min(m.Finalized, head)]
	}
	if n := number(tag).Uint64(); n <= head {
		return blocks[n]
	}
	return nil
}

func (m *Model) header(tag string, withTransactions bool) Answer {
	b := m.block(tag)
	switch {
	case tag == "finalized" && m.NoFinal != nil:
		return *m.NoFinal
	case b == nil:
		return Result(nil)
	}
	header := object{
		"number":        quantity(b.number),
		"hash":          b.hash,
		"timestamp":     quantity(b.at.Unix()),
		"baseFeePerGas": "0x0",
	}
	if withTransactions {
		header["transactions"] = append([]object{}, b.transactions...)
	}
	return Result(header)
}

func (m *Model) blockReceipts(tag string) Answer {
	if now := time.Now().Unix(); now != m.second {
		m.second = now
		m.asked = 0
	}
	b := m.block(tag)
	m.asked++
	switch {
	case m.Receipts > 0 && m.asked > m.Receipts:
		return limitExceeded()
	case b == nil:
		return Result(nil)
	}
	return Result(append([]object{}, b.receipts...))
}

func (m *Model) receipt(hash string) Answer {
	for _, b := range m.visible() {
		at := slices.IndexFunc(b.receipts, func(r object) bool { return r["transactionHash"] == hash })
		if at >= 0 {
			return Result(b.receipts[at])
		}
	}
	return Result(nil)
}

func (m *Model) logs(filter object) Answer {
	if m.NoLogs {
		return limitExceeded()
	}
	first, _ := filter["fromBlock"].(string)
	last, _ := filter["toBlock"].(string)
	inRange := func(b *modelBlock) bool {
		return first != "" && number(first).Uint64() <= b.number && b.number <= number(last).Uint64()
	}
	logs := []object{}
	for _, b := range m.visible() {
		if b.hash == filter["blockHash"] || inRange(b) {
			logs = append(logs, b.logs...)
		}
	}
	return Result(logs)
}

func (m *Model) state(method string, subject any, b *modelBlock) Answer {
	switch {
	case b == nil:
		return Refusal("header not found")
	case method == "eth_getTransactionCount":
		return Result(quantity(b.nonces[subject.(string)]))
	case method == "eth_getBalance":
		return Result(quantity(b.coins.of(subject.(string))))
	}
	to := subject.(object)["to"]
	data := subject.(object)["data"].(string)
	switch {
	case to == feeOracle && m.L1Fee > 0 && strings.HasPrefix(data, getL1Fee):
		return Result(wordOf(m.L1Fee))
	case to != ModelToken: // an address without code answers nothing
		return Result("0x")
	case strings.HasPrefix(data, balanceOf):
		return Result(wordOf(b.tokens.of("0x" + data[len(data)-40:])))
	}
	results := map[string]string{decimals: wordOf(18), transfer: wordOf(1)}
	selector := data[:len(transfer)]
	return Result(cmp.Or(results[selector], "0x"))
}
