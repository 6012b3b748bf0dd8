package evm

import (
	"context"
	"errors"
	"fmt"
	"math/big"
	"net/http"
	"slices"
	"strings"
	"time"

	"coffer/http/api/egress"
	"coffer/http/service/evm/eth"
)

// callLimit is how long a node may take for one answer.
const callLimit = 8 * time.Second

// client asks a customer's node.
type client struct {
	rpc    *eth.Endpoint
	source *source // nil for the look of a request, which shares no calls
	place  *place  // in the round of the present pass
}

// nodeError is a call without a useful answer. Its text has nothing of the URL, which may hold
// a key, and nothing that the node has written.
type nodeError struct {
	method, reason string
	said           string // the node's own words in lower case; empty if it has not answered
}

func (e *nodeError) Error() string { return e.method + ": " + e.reason }

// refusal tells that the node has answered with an error, which has one of the words if any are given.
func refusal(err error, words ...string) bool {
	e, ok := errors.AsType[*nodeError](err)
	return ok && e.said != "" && (words == nil || slices.ContainsFunc(words, func(w string) bool { return strings.Contains(e.said, w) }))
}

// dial calls nobody yet. It knows HTTP only, since other schemes would go round the egress.
func dial(url string, through *http.Client) (client, error) {
	c, err := eth.NewEndpoint(url, through)
	if err != nil {
		return client{}, &nodeError{method: "rpcUrl", reason: "not a URL"}
	}
	return client{rpc: c}, nil
}

// ask makes one call, or takes the answer that another pass of the round has got. So the caller must not change the result.
func ask[T any](ctx context.Context, c client, method string, args ...any) (T, error) {
	if c.place == nil {
		return askAlone[T](ctx, c, method, args...)
	}
	question := fmt.Sprintf("%T %s %v", new(T), method, args)
	answer, err := c.place.share(ctx, question, func() (any, error) { return askAlone[T](ctx, c, method, args...) })
	result, _ := answer.(T) // There is none if the context has ended.
	return result, err
}

// askAlone makes one call. An answer of null is a refusal.
func askAlone[T any](ctx context.Context, c client, method string, args ...any) (result T, err error) {
	var answer *T
	call := func() error {
		ctx, cancel := context.WithTimeout(ctx, callLimit)
		defer cancel()
		return c.rpc.Call(ctx, &answer, method, args...)
	}
	if c.source == nil {
		err = call()
	} else {
		err = c.source.throttle.do(ctx, method, call)
	}
	if errors.Is(err, errLimited) {
		return result, err
	}
	if err != nil {
		return result, explain(method, err)
	}
	if answer == nil {
		return result, &nodeError{method, "not known to the node", "null"}
	}
	return *answer, nil
}

func explain(method string, err error) error {
	if refused, ok := errors.AsType[*eth.CallError](err); ok {
		return &nodeError{method, fmt.Sprintf("refused with code %d", refused.Code), strings.ToLower(refused.Error())}
	}
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		return &nodeError{method, "answer too large", "too large"}
	}
	status, ok := errors.AsType[eth.StatusError](err)
	if !ok {
		return &nodeError{method: method, reason: egress.Reason(err)}
	}
	failed := &nodeError{method: method, reason: fmt.Sprintf("HTTP status %d", status.StatusCode)}
	if status.StatusCode < http.StatusInternalServerError && status.StatusCode != http.StatusTooManyRequests {
		failed.said = "status"
	}
	return failed
}

func (c client) count(ctx context.Context, method string, args ...any) (uint64, error) {
	n, err := ask[eth.Uint64](ctx, c, method, args...)
	return uint64(n), err
}

func (c client) amount(ctx context.Context, method string, args ...any) (*big.Int, error) {
	n, err := ask[eth.Big](ctx, c, method, args...)
	return n.ToInt(), err
}

// nonce is how many transactions an address has sent up to a block.
func (c client) nonce(ctx context.Context, address string, block uint64) (uint64, error) {
	return c.count(ctx, "eth_getTransactionCount", address, eth.Uint64(block))
}

func (c client) coins(ctx context.Context, address string, block uint64) (*big.Int, error) {
	return c.amount(ctx, "eth_getBalance", address, eth.Uint64(block))
}

// lower writes an address as state keeps it.
func lower(a eth.Address) string { return eth.Hex(a[:]) }
