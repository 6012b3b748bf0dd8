package bench

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"strconv"
	"sync"
	"time"
)

const (
	owners = 4
	// deposited in each wallet, in minor units: no random walk of transfers empties one.
	deposited = 100_000_000
	batchRows = 8_190 // the most that the API takes
)

// bank is a cluster with customers. Wallet i belongs to owner i modulo owners.
type bank struct {
	options
	cluster
	sizes
	mailSuffix string   // makes the addresses of the owners unique on a server that is not ours
	tokens     []string // one for each owner
	wallets    []string
}

// sizes are what only `coffer bench` lets choose. Zero is what the targets are for.
type sizes struct {
	users, batchClients, growthWallets int
	batchDuration                      time.Duration
}

// open registers the owners, once, and opens so many more wallets with money in each.
func (b *bank) open(ctx context.Context, wallets int) error {
	c, err := dial(ctx, b.nodes[0].address)
	if err != nil {
		return err
	}
	defer c.close()
	owners := cmp.Or(b.users, owners)
	for i := len(b.tokens); i < owners; i++ {
		var registered struct{ Token string }
		owner := map[string]string{"email": fmt.Sprintf("bench-%d%s@example.org", i, b.mailSuffix), "password": "correct horse battery staple"}
		if err := c.call("POST", "/api/auth/register", "", owner, &registered); err != nil {
			return err
		}
		b.tokens = append(b.tokens, registered.Token)
	}
	first := len(b.wallets)
	b.wallets = append(b.wallets, make([]string, max(owners, wallets-wallets%owners))...)
	return b.each(ctx, len(b.wallets)-first, func(c *client, i int) error { return b.openWallet(c, first+i) })
}

// each does something so many times, shared among all clients.
func (b *bank) each(ctx context.Context, times int, do func(c *client, i int) error) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var clients sync.WaitGroup
	for first := range b.Clients {
		clients.Go(func() {
			c, err := dial(ctx, b.nodes[0].address)
			if err == nil {
				defer c.close()
			}
			for i := first; err == nil && i < times; i += b.Clients {
				err = do(c, i)
			}
			if err != nil {
				cancel(err)
			}
		})
	}
	clients.Wait()
	return context.Cause(ctx)
}

// openWallet opens the wallet at a place and puts money in it.
func (b *bank) openWallet(c *client, i int) error {
	var opened struct{ ID string }
	token := b.tokens[i%len(b.tokens)]
	if err := c.call("POST", "/api/qpaynet/wallets", token, map[string]string{"currency": "KZT", "name": strconv.Itoa(i)}, &opened); err != nil {
		return err
	}
	b.wallets[i] = opened.ID
	return c.call("POST", "/api/qpaynet/deposit", token, map[string]any{"walletId": opened.ID, "amountKzt": deposited}, new(any))
}

// stream makes the requests of one client, valid until the next call, and says
// what a good answer contains.
type stream func() (request []byte, wanted string)

// singleTransfers are of any owner, one a request.
func (b *bank) singleTransfers() stream {
	var request, body []byte
	return func() ([]byte, string) {
		owner := rand.IntN(len(b.tokens))
		body = b.appendTransfer(body[:0], owner)
		request = appendRequest(request[:0], "POST", "/api/qpaynet/transfer", b.tokens[owner], body)
		return request, `"transactionId":"`
	}
}

// batchesOf so many transfers of one owner are a request each.
func (b *bank) batchesOf(rows int) func() stream {
	return func() stream {
		var request, body []byte
		owner, wanted := rand.IntN(len(b.tokens)), fmt.Sprintf(`"succeededCount":%d`, rows)
		return func() ([]byte, string) {
			body = append(body[:0], `{"transfers":[`...)
			for range rows {
				body = append(b.appendTransfer(body, owner), ',')
			}
			body = append(body[:len(body)-1], "]}"...)
			request = appendRequest(request[:0], "POST", "/api/qpaynet/transfers/batch", b.tokens[owner], body)
			return request, wanted
		}
	}
}

// appendTransfer renders a random transfer to a wallet of another owner: only
// then does it touch two reputations.
func (b *bank) appendTransfer(to []byte, owner int) []byte {
	owners := len(b.tokens)
	random := func(owner int) string { return b.wallets[rand.IntN(len(b.wallets)/owners)*owners+owner%owners] }
	to = append(append(to, `{"fromWalletId":"`...), random(owner)...)
	to = append(append(to, `","toWalletId":"`...), random(owner+1+rand.IntN(owners-1))...)
	to = strconv.AppendInt(append(to, `","amountKzt":`...), int64(100+rand.IntN(900)), 10)
	return append(to, '}')
}

// height is the length of the chain as a node sees it.
func (n *node) height(ctx context.Context) (int64, error) {
	var head struct{ Height int64 }
	err := ask(ctx, n.address, "/api/veilnetx-ledger/chain/head", &head)
	return head.Height, err
}

// reaches waits until a node answers a read with a chain of that height.
func (n *node) reaches(ctx context.Context, height int64) error {
	return n.await(ctx, func(ctx context.Context) error {
		found, err := n.height(ctx)
		if err == nil && found < height {
			err = fmt.Errorf("the chain has %d entries of %d: writes are lost or late", found, height)
		}
		return err
	})
}
