package contract

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"coffer/http/api"
	"coffer/http/api/clock/clocktest"
	"coffer/store"
)

// walkExpiredMask charges a mask until its time is over, and waits for the leader to see
// it, too.
func walkExpiredMask(t *testing.T, c *apiContract) {
	clock := &clocktest.Clock{}
	r := newRoad(t, c, startAPIOn(t, clock, t.TempDir(), nil))
	client := newClient(r.node.URL())
	t.Cleanup(client.close)
	owner, merchant := signUp(t, r.node, "owner"), signUp(t, r.node, "merchant")
	number := must[struct{ VirtualPan string }](t, client, "POST", "/api/qmaskcard/masks", owner.token, fmt.Sprintf(
		`{"label":"A","kind":"recurring","spendLimitCents":100000,"expiresAt":%q}`, clock.Now().Add(time.Hour).Format(time.RFC3339Nano))).VirtualPan
	clock.Advance(time.Hour)
	eventually(t, "the mask pays no more", func() bool {
		request, err := http.NewRequest(http.MethodPost, r.node.URL()+"/api/qmaskcard/charges", nil)
		if err != nil {
			t.Fatal(err)
		}
		request.Header.Set("Content-Type", "application/json")
		request.Header.Set("Authorization", "Bearer "+merchant.token)
		_, answer := r.send(request, fmt.Sprintf(`{"virtualPan":%q,"amountCents":1}`, number))
		return strings.Contains(answer, `"mask_expired"`)
	})
	eventually(t, "the leader counts it as expired", func() bool {
		return must[struct{ Total int }](t, client, "GET", "/api/qmaskcard/masks?status=expired", owner.token, "").Total == 1
	})
	checkHealth(t, r.node)
}

// An owner hears of masks and charges as his own GET shows them, and of nobody's else; the
// merchant hears of his balance alone.
func TestMessagesOfMasksAreForTheirOwners(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	ann, shop := signUp(t, n, "ann"), signUp(t, n, "shop")
	purse, _ := openWallet(t, c, ann.token, "purse"), openWallet(t, c, shop.token, "till")
	must[any](t, c, "POST", "/api/qpaynet/deposit", ann.token, fmt.Sprintf(`{"walletId":%q,"amount":10000}`, purse))
	issue := func(kind string) (mask struct{ ID, VirtualPan string }) {
		return must[struct{ ID, VirtualPan string }](t, c, "POST", "/api/qmaskcard/masks", ann.token,
			fmt.Sprintf(`{"label":"A","kind":%q,"currency":"KZT","spendLimitCents":1000,"walletId":%q}`, kind, purse))
	}
	once, often := issue("single-use"), issue("recurring")
	charge := func(number string) {
		if _, err := c.do("POST", "/api/qmaskcard/charges", shop.token, "", []byte(fmt.Sprintf(`{"virtualPan":%q,"amountCents":600}`, number))); err != nil {
			t.Fatal(err)
		}
	}
	charge(once.VirtualPan)
	charge(often.VirtualPan)
	charge(often.VirtualPan) // declined
	must[any](t, c, "POST", "/api/qmaskcard/masks/"+often.ID+"/revoke", ann.token, "{}")

	lists := must[struct{ Masks []any }](t, c, "GET", "/api/qmaskcard/masks?includeRevoked=1", ann.token, "")
	seen, err := c.do("GET", "/api/qmaskcard/charges", ann.token, "", nil)
	if err != nil || len(lists.Masks) != 2 {
		t.Fatalf("%d masks, %v", len(lists.Masks), err)
	}
	names := map[store.ID]string{store.ID(ann.id): "ann", store.ID(shop.id): "shop"}
	var heard []string
	told(t, n, func(m api.Message, data []byte) {
		heard = append(heard, names[m.User]+" "+m.Type)
		if strings.HasPrefix(m.Type, "charge.") && !bytes.Contains(seen.body, data) {
			t.Errorf("%s brings\n%s\nand the owner sees\n%s", m.Type, data, seen.body)
		}
	})
	want := []string{
		"ann deposit.completed", "ann balance.updated", "ann mask.created", "ann mask.created",
		"ann balance.updated", "shop balance.updated", "ann charge.authorized", "ann mask.revoked",
		"ann balance.updated", "shop balance.updated", "ann charge.authorized", "ann charge.declined", "ann mask.revoked",
	}
	if !slices.Equal(heard, want) {
		t.Errorf("heard\n%s\nwant\n%s", strings.Join(heard, "\n"), strings.Join(want, "\n"))
	}
}
