package contract

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"coffer/fsm/outbox"
	coffer "coffer/http"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/node"
	"coffer/store"
)

// told lists what the surfaces make of all events, and calls see with each message.
func told(t *testing.T, n *node.Node, see func(m api.Message, data []byte)) {
	t.Helper()
	surfaces := coffer.Surfaces(api.Services{Secret: anySecret, Personal: n.Personal()})
	look(t, n, func(v *store.View) {
		for at := (outbox.Position{}); at.Event < outbox.Length(v); {
			e, behind := at.Next(v)
			letters, err := surfaces[0].Tell(v, e, at.Entry)
			if err != nil {
				t.Fatal(err)
			}
			for _, l := range letters {
				data, err := binding.AppendJSON(nil, l.Data)
				if err != nil {
					t.Fatal(err)
				}
				see(api.Message{User: l.User, Type: l.Type, Data: l.Data}, data)
			}
			at = behind
		}
	})
}

// Whom a movement concerns hears of it, in the words of his own GET.
func TestMessagesShowWhatTheReceiverSees(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	shop, ann := signUp(t, n, "shop"), signUp(t, n, "ann")
	till, purse := openWallet(t, c, shop.token, "till"), openWallet(t, c, ann.token, "purse")
	must[any](t, c, "POST", "/api/qpaynet/deposit", ann.token, fmt.Sprintf(`{"walletId":%q,"amount":10000}`, purse))
	must[any](t, c, "POST", "/api/qpaynet/transfer", ann.token, fmt.Sprintf(`{"fromWalletId":%q,"toWalletId":%q,"amount":10,"memo":"tip","paymentRef":"r"}`, purse, till))
	row := fmt.Sprintf(`{"fromWalletId":%q,"toWalletId":%q,"amount":1}`, purse, till)
	must[any](t, c, "POST", "/api/qpaynet/transfers/batch", ann.token, `{"transfers":[`+row+`,`+row+`]}`)
	key := must[struct{ Key string }](t, c, "POST", "/api/qpaynet/merchant/keys", shop.token, fmt.Sprintf(`{"walletId":%q,"scopes":["charge","refund"]}`, till)).Key
	headers := map[string]string{headerMerchant: key}
	c.send(t, "/api/qpaynet/merchant/charge", fmt.Sprintf(`{"customerWalletId":%q,"amount":1000,"paymentRef":"r"}`, purse), headers)
	c.send(t, "/api/qpaynet/merchant/refund", `{"paymentRef":"r","amount":1}`, headers)
	for _, pay := range []bool{true, false} {
		r := must[struct{ ID, Token string }](t, c, "POST", "/api/qpaynet/requests", shop.token, fmt.Sprintf(`{"toWalletId":%q,"amountKzt":5}`, till))
		if pay {
			must[any](t, c, "POST", "/api/qpaynet/requests/"+r.Token+"/pay", ann.token, fmt.Sprintf(`{"fromWalletId":%q}`, purse))
			continue
		}
		must[any](t, c, "DELETE", "/api/qpaynet/requests/"+r.ID, shop.token, "")
	}

	tokens, names := map[store.ID]string{store.ID(shop.id): shop.token, store.ID(ann.id): ann.token}, map[store.ID]string{store.ID(shop.id): "shop", store.ID(ann.id): "ann"}
	var heard []string
	balances := map[store.ID]string{}
	told(t, n, func(m api.Message, data []byte) {
		heard = append(heard, names[m.User]+" "+m.Type)
		_, rest, _ := strings.Cut(string(data), `"id":"`)
		id, _, _ := strings.Cut(rest, `"`)
		switch {
		case m.Type == "balance.updated":
			balances[m.User] = string(data)
		case strings.HasPrefix(id, "tx_"):
			r, err := c.do("GET", "/api/qpaynet/transactions/"+id, tokens[m.User], "", nil)
			if err != nil || !bytes.Equal(r.body, data) {
				t.Errorf("%s brings\n%s\nand the receiver sees\n%s %v", m.Type, data, r.body, err)
			}
		}
	})
	movement := func(first, second, kind string) []string {
		return []string{first + " " + kind, first + " balance.updated", second + " " + kind, second + " balance.updated"}
	}
	want := slices.Concat([]string{"ann deposit.completed", "ann balance.updated"}, movement("ann", "shop", "transfer.completed"),
		[]string{"ann transfer.completed", "shop transfer.completed", "shop balance.updated"}, movement("ann", "shop", "transfer.completed"), movement("ann", "shop", "merchant.charge.success"),
		movement("shop", "ann", "refund.issued"), movement("ann", "shop", "transfer.completed"), []string{"shop request.paid", "shop request.cancelled"})
	if !slices.Equal(heard, want) {
		t.Errorf("heard\n%s\nwant\n%s", strings.Join(heard, "\n"), strings.Join(want, "\n"))
	}
	for _, owner := range []struct{ who, wallet string }{{ann.id, purse}, {shop.id, till}} {
		if left := fmt.Sprintf(`"balanceKzt":%d,`, c.balance(t, tokens[store.ID(owner.who)], owner.wallet)); !strings.Contains(balances[store.ID(owner.who)], left) {
			t.Errorf("the last balance heard of is %s, want %s", balances[store.ID(owner.who)], left)
		}
	}
}
