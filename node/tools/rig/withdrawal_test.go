//go:build linux

package rig

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"net/http"
	"testing"
	"time"

	"coffer/fsm/ledger"
)

const withdrawals = "platform/crypto/withdrawals"

// withdrawalStep is one call, and how the withdrawal stands after it.
type withdrawalStep struct {
	status     string
	signatures int
	call       func(w object) call
}

// steps lead a withdrawal to one of three ends: paid, called back, or called back too late.
func (c *custodian) steps(end int) []withdrawalStep {
	request := func(object) call {
		return post(c.customer, withdrawals+"/request", object{
			"asset": "BTC", "network": "bitcoin", "amount": btc(withdrawn), "to_address": "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", "beneficiary": object{"name": "Bo"},
		})
	}
	accept := func(w object) call {
		return post(c.officer, "compliance/travel-rule", object{"transfer_id": w["transfer_id"], "status": "accepted"})
	}
	rollBack := func(w object) call { return post(c.operator, pathOf(w)+"/rollback", object{"reason": "asked"}) }
	steps := []withdrawalStep{{"awaiting_travel_rule", 0, request}, {"requested", 0, accept}, {"requested", 1, signedBy(c.operator)}, {"signed", 2, signedBy(c.officer)}}
	cancelling, broadcast, confirmed := withdrawalStep{"cancelling", 2, rollBack}, withdrawalStep{"broadcast", 2, c.sent(1)}, withdrawalStep{"confirmed", 2, c.sent(3)}
	ends := [][]withdrawalStep{{broadcast, confirmed}, {cancelling, {"rolled_back", 2, c.failed}}, {cancelling, broadcast, confirmed}}
	return append(steps, ends[end%len(ends)]...)
}

func pathOf(w object) string { return fmt.Sprint(withdrawals, "/", w["withdrawal_id"]) }

func signedBy(token string) func(object) call {
	return func(w object) call { return post(token, pathOf(w)+"/sign", object{"digest": w["digest"]}) }
}

func (c *custodian) sent(confirmations int) func(object) call {
	return func(w object) call {
		txid := fmt.Sprintf("%x", sha256.Sum256([]byte(pathOf(w))))
		return c.report("transfer_out", object{"withdrawal_id": w["withdrawal_id"], "txid": txid, "confirmations": confirmations, "network_fee_native": "1410"})
	}
}

func (c *custodian) failed(w object) call {
	return c.report("transfer_out_failed", object{"withdrawal_id": w["withdrawal_id"], "reason": "never signed"})
}

// TestT22Withdrawal kills the leader at each step of a withdrawal. Each node comes back
// with the keys of the moment, so the signer's key is replaced on the way.
func TestT22Withdrawal(t *testing.T) {
	t.Parallel()
	seed, random := newSeed(t)
	stated, done, fates := rounds(1, 60), 0, map[string]int{}
	began, limit := time.Now(), time.Duration(wish("MINUTES", 0))*time.Minute
	for ; done < stated && (limit == 0 || time.Since(began) < limit); done++ {
		if !t.Run(fmt.Sprint("lap_", done+1), func(t *testing.T) { newCustodian(t).withdraw(done, random, fates) }) {
			break
		}
	}
	t.Logf("FAULTS T22_withdrawal: %d of %d; seed %d%s", done, stated, seed, &figures{counts: fates})
}

func (c *custodian) withdraw(end int, random *rand.Rand, fates map[string]int) {
	var w object
	next := newServiceKey()
	c.trust(next + "," + c.signer)
	first := random.IntN(callMoments)
	for i, step := range c.steps(end) {
		what, leader := step.call(w), c.cluster.Leader()
		acknowledged := c.killDuring(leader, what, (first+i)%callMoments, random)
		if acknowledged {
			c.expect(step) // before a repetition could make up for a loss
		}
		fates[fate(acknowledged, c.answerOf(c.cluster.Leader(), what))]++
		c.insist(what)
		leader.Start()
		if w = c.expect(step); step.status == "signed" {
			c.replaceKey(next, w)
			c.expect(step)
		}
	}
	if replay := c.insist(post(c.operator, fmt.Sprint("admin/events/replay/withdrawal/", w["withdrawal_id"]), object{})); replay["diverged"] != false {
		c.Errorf("the withdrawal differs from its history: %v", replay)
	}
	c.finish()
}

// The moments of a call at which its leader dies.
const (
	anyMoment   = iota
	unconfirmed // a follower has the entry, and the leader has not heard so yet
	afterAnswer
	callMoments
)

// killDuring sends a call to the leader and kills it. A moment that is missed is one of the others.
func (c *custodian) killDuring(leader *Node, what call, moment int, random *rand.Rand) (acknowledged bool) {
	followers := c.cluster.Others(leader)
	before := leader.awaitStatus()
	if moment == unconfirmed {
		for _, n := range followers {
			c.cluster.Network.Slow(n.ID, leader.ID, 150*time.Millisecond)
		}
		defer c.cluster.Network.Heal()
	}
	answered := make(chan bool, 1)
	go func() {
		r, err := c.client.do(c.Context(), leader, what)
		answered <- err == nil && r.status < http.StatusMultipleChoices
	}()
	if moment == anyMoment {
		Pass(250 * time.Microsecond << random.IntN(7))
	} else {
		within(Patience, func() bool {
			status, _ := followers[0].Status()
			return len(answered) > 0 || moment == unconfirmed && status.LogLast > before.LogLast
		})
	}
	leader.Kill()
	return <-answered
}

// fate tells from its repetition what has become of a call.
func fate(acknowledged bool, again reply) string {
	switch {
	case acknowledged:
		return "leaders killed after their answer"
	case again.replayed || bytes.Contains(again.body, []byte(`"applied":false`)):
		return "leaders killed without an answer: the step had happened"
	}
	return "leaders killed without an answer: the step had not happened"
}

// replaceKey restarts the nodes with the signer's next key alone. With the old one nobody
// frees the money of a signed withdrawal.
func (c *custodian) replaceKey(next string, w object) {
	stolen := c.failed(w)
	c.signer = next
	c.trust(next)
	leader := c.cluster.Leader()
	for _, n := range append(c.cluster.Others(leader), leader) {
		n.Stop()
		n.Start()
		if r := c.answerOf(n, stolen); r.status != http.StatusUnauthorized {
			c.Fatalf("%s answers the old key with %d: %s", n.ID, r.status, r.body)
		}
	}
}

// expect checks what staff, signer and customer see after a step, and returns the withdrawal.
func (c *custodian) expect(step withdrawalStep) object {
	c.Helper()
	all := c.read(c.operator, withdrawals)["items"].([]any)
	if len(all) != 1 {
		c.Fatalf("want one withdrawal that is %s: %v", step.status, all)
	}
	w := all[0].(map[string]any)
	if w["status"] != step.status || w["approvals"].(map[string]any)["given"] != float64(step.signatures) {
		c.Fatalf("want %s with %d signatures: %v", step.status, step.signatures, w)
	}
	if fetched := c.read(c.signer, withdrawals+"?status=signed")["items"].([]any); (len(fetched) > 0) != (step.status == "signed") {
		c.Fatalf("it is %s, and the signer fetches %v", step.status, fetched)
	}
	const cost = withdrawn + withdrawalFee
	switch step.status {
	case "confirmed":
		c.expectCoins(deposited-cost, 0)
	case "rolled_back":
		c.expectCoins(deposited, 0)
	default:
		c.expectCoins(deposited-cost, cost)
	}
	return w
}

func (c *custodian) expectCoins(available, held ledger.Amount) {
	c.Helper()
	balances := c.read(c.customer, "wallet/balances")["items"].([]any)
	for _, item := range balances {
		if b := item.(map[string]any); b["currency"] == "BTC" && b["available"] == btc(available) && b["held"] == btc(held) {
			return
		}
	}
	c.Fatalf("want %s BTC available and %s held: %v", btc(available), btc(held), balances)
}
