package contract

import (
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"coffer/http/api/clock/clocktest"
	"coffer/store"
)

// outsider knows what is public, and what a receiver of one payment is told.
type outsider struct {
	*testing.T
	*client
	token string // of the receiver
}

// reads returns the answers to every question without a name in its path that nobody,
// or the receiver, may ask.
func (o outsider) reads() map[string]string {
	o.Helper()
	answers := map[string]string{}
	for _, surface := range declaredSurfaces() {
		for _, area := range surface.Areas {
			for _, route := range area.Routes {
				path := area.Prefix + route.Pattern
				if route.Method != "GET" || strings.Contains(path, "{") {
					continue
				}
				for _, token := range []string{"", o.token} {
					r, err := o.do("GET", path, token, "", nil)
					if err != nil {
						o.Fatal(err)
					}
					answers[path+" "+token] = string(r.body)
				}
			}
		}
	}
	return answers
}

var longHex = regexp.MustCompile(`[0-9a-f]{12,}`)

// An outsider who was paid once by ann must neither find out which other entries of
// the public chain are hers, nor what she has.
func TestAnOutsiderCannotFollowAPayer(t *testing.T) {
	t.Parallel()
	n := startAPI(t, map[string]string{"AEVION_ENV": "production", "QPAYNET_STUB_DEPOSIT": "1", "COFFER_SANDBOX": "1", "AEVION_PRIVATE_LEDGER": "0"})
	c := newClient(n.URL())
	t.Cleanup(c.close)
	ann, eve, shop := signUp(t, n, "ann"), signUp(t, n, "eve"), signUp(t, n, "shop")
	from, to, other := openWallet(t, c, ann.token, "first"), openWallet(t, c, eve.token, "to"), openWallet(t, c, shop.token, "to")
	must[any](t, c, "POST", "/api/qpaynet/deposit", ann.token, fmt.Sprintf(`{"walletId":%q,"amount":7654321}`, from))
	for _, wallet := range []string{other, to, other} {
		must[any](t, c, "POST", "/api/qpaynet/transfer", ann.token, fmt.Sprintf(`{"fromWalletId":%q,"toWalletId":%q,"amountKzt":1000}`, from, wallet))
	}
	total := fmt.Sprint(c.balance(t, ann.token, from))
	for question, answer := range (outsider{t, c, eve.token}).reads() {
		for what, secret := range map[string]string{"the payer": ann.id, "another receiver": shop.id, "another wallet": other, "the payer's balance": total} {
			// The digits of the balance may also stand within a random hash.
			if strings.Contains(answer, secret) && regexp.MustCompile(`(^|[^0-9a-f])`+regexp.QuoteMeta(secret)+`($|[^0-9a-f])`).MatchString(answer) {
				t.Errorf("%s tells %s: %.500s", question, what, answer)
			}
		}
	}
	type entry struct {
		ID, BlindedFrom, BlindedTo string
		Meta                       any
	}
	seen := map[string]string{} // marks, by the entry that has them
	for _, e := range must[struct{ Entries []entry }](t, c, "GET", "/api/veilnetx-ledger/entries", "", "").Entries {
		for _, mark := range longHex.FindAllString(fmt.Sprint(e.BlindedFrom, " ", e.BlindedTo, " ", e.Meta), -1) {
			if before, again := seen[mark]; again && before != e.ID {
				t.Errorf("%s stands in the entries %s and %s", mark, before, e.ID)
			}
			seen[mark] = e.ID
		}
	}
	if len(seen) < 4*3 {
		t.Errorf("4 entries have %d marks", len(seen))
	}
}

// What a client cannot read in an answer must not be in its cursor either.
func TestCursorsOfTheLeaderboardHoldNoTime(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	for _, name := range []string{"ann", "bob"} {
		must[any](t, c, "POST", "/api/ztide/me/login-streak", signUp(t, n, name).token, "{}")
	}
	next := must[struct{ NextCursor string }](t, c, "GET", "/api/ztide/leaderboard?limit=1", "", "").NextCursor
	cursor, err := base64.RawURLEncoding.DecodeString(next)
	if err != nil || len(cursor) == 0 {
		t.Fatalf("the cursor is %q: %v", next, err)
	}
	now := store.TimeOf(clocktest.Now())
	for i := range len(cursor) - 7 {
		number := store.Time(binary.BigEndian.Uint64(cursor[i:]) &^ (1 << 63))
		if number > now.Add(-store.Hour) && number < now.Add(store.Hour) {
			t.Errorf("the cursor %x holds the time %s", cursor, number)
		}
	}
}
