package simulate

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strings"
	"time"

	"coffer/http/admin"
	"coffer/http/service/evm/gethtest"
)

// myPayVerseAPI is one business with a hot wallet. The story's customers are its users, and amounts are millionths of a token.
type myPayVerseAPI struct {
	*tenant
	chain     *chain
	owners    [2]*person
	program   caller
	id, hot   string
	addresses map[string]string // for deposits, by user
}

// result is the envelope of an answer.
type result[T any] struct {
	Result          T
	ResponseMessage string
}

type tokenTransaction struct {
	ID                          string `json:"_id"`
	Type                        string `json:"transacionType"`
	Status                      string `json:"transacionStatus"`
	FailureCode, TxHash, Remark string
}

func (m *myPayVerseAPI) door() caller { return m.callerOf("/api", "Host", "api.mypayverse.xyz") }

func (m *myPayVerseAPI) at(p *person) caller {
	return m.door().bearing(m.token(myPayVerse+p.name, 30*time.Minute, func() string {
		in := object{"email": emailOf(p.name), "password": password}
		if p.appSecret != "" {
			in["code"] = m.code(p)
		}
		var session struct{ Token string }
		m.door().post("/auth/login", in, &session)
		return session.Token
	}))
}

func (m *myPayVerseAPI) join(name string) *person {
	p := &person{name: name}
	m.door().post("/auth/register", object{"email": emailOf(name), "password": password, "country": "India", "mobile": "+919876543210"}, nil)
	m.changeUser("verify", myPayVerse, emailOf(name), "")
	var app struct{ Secret string }
	auth := m.at(p)
	auth.post("/auth/second-factor", object{"password": password}, &app)
	p.appSecret = app.Secret
	auth.post("/auth/second-factor/confirm", object{"code": m.code(p)}, nil)
	return p
}

func (m *myPayVerseAPI) open() {
	m.chain = newChain()
	m.closers = append(m.closers, m.chain.server.Close)
	m.configure("COFFER_CHAIN_KEY", chainKey)
	m.set("AEVION_WEBHOOK_ALLOW_PRIVATE", "1")
	m.set("COFFER_CHAIN_POLL", "100ms")
	m.set("MYPAYVERSE_SYNC_WAIT", "0")
	administrator, colleague := m.join("ada.mypayverse"), m.join("bea.mypayverse")
	for _, p := range []*person{administrator, colleague} {
		m.changeUser("grant", myPayVerse, emailOf(p.name), "admin")
	}
	m.owners = [2]*person{m.join("tilda.mypayverse"), m.join("ulric.mypayverse")}
	var opened result[struct{ CustomerID, HotwalletAddress, Token, Address string }]
	m.at(administrator).post("/v1/customers/create", object{"name": "Games", "rpcUrl": m.chain.server.URL, "tokenAddress": gethtest.ModelToken}, &opened)
	m.id = opened.Result.CustomerID
	access := "/v1/customers/" + m.id + "/access"
	for _, p := range []*person{administrator, colleague} {
		m.at(p).post(access, object{"email": emailOf(m.owners[0].name), "role": "owner"}, nil)
	}
	for _, p := range []*person{administrator, m.owners[0]} {
		m.at(p).post(access, object{"email": emailOf(m.owners[1].name), "role": "owner"}, nil)
	}
	m.at(m.owners[0]).post(access, object{"name": "Back end", "role": "payer"}, &opened)
	m.program = m.door().bearing(opened.Result.Token)
	m.at(m.owners[0]).get("/v1/customers/"+m.id, &opened)
	m.hot = opened.Result.HotwalletAddress
	m.addresses = map[string]string{}
	for _, name := range customerNames {
		m.program.post("/v1/customers/wallet", object{"userId": name}, &opened)
		m.addresses[name] = opened.Result.Address
	}
	m.fund()
}

func (m *myPayVerseAPI) fund() {
	m.awaitReading()
	m.chain.change(func() {
		m.chain.model.Fund(strings.ToLower(m.hot), 1e18)
		m.chain.model.Give(strings.ToLower(m.hot), "10000000")
	})
	m.mine(step{})
	m.awaitScreening() // No payout may spend the tokens until their sender is screened.
}

type chainStatus struct {
	Chain     struct{ Head uint64 }
	HotWallet struct{ Balance json.Number }
	Problems  []struct{ Code, Text string }
}

func (m *myPayVerseAPI) status() chainStatus {
	var found result[chainStatus]
	m.program.get("/v1/customers/"+m.id+"/status", &found)
	return found.Result
}

// awaitReading waits until the node has read the newest block, unless it cannot.
func (m *myPayVerseAPI) awaitReading() {
	m.await(nothingStuck, func() error {
		status := m.status()
		if m.chain.isAway || status.Chain.Head == m.chain.model.Head() {
			return nil
		}
		return fmt.Errorf("the node has %+v, and the blockchain has %d blocks", status, m.chain.model.Head())
	})
}

func (m *myPayVerseAPI) transactions(status string) (all []tokenTransaction) {
	for number := 1; len(all) == 100*(number-1); number++ {
		var page result[struct{ Transactions []tokenTransaction }]
		m.program.get(fmt.Sprintf("/v1/assetsTransaction/transactions?status=%s&limit=100&page=%d", status, number), &page)
		all = append(all, page.Result.Transactions...)
	}
	return those(all, func(t tokenTransaction) bool { return t.Type == "WITHDRAW" })
}

// maxInPool is how many transactions of one sender the node signs before one is mined.
const maxInPool = 16

// settle waits until the node has broadcast all that it may, and judges what has left. So the judge knows
// what was stopped at that moment.
func (m *myPayVerseAPI) settle() {
	m.await(nothingStuck, func() error {
		isPoolFull := m.chain.inPool(strings.ToLower(m.hot)) >= maxInPool
		for _, t := range m.transactions("PENDING") {
			o := m.orderOf(t.ID)
			isHeld := func(c admin.Case) bool { return string(c.Subject) == t.ID }
			mustWait := m.chain.isAway || isPoolFull || t.FailureCode == "PAUSED" || m.chain.hasSeen(o)
			if !mustWait && !slices.ContainsFunc(m.cases("open", "blocked"), isHeld) {
				return fmt.Errorf("the payout %+v is not broadcast: %+v", t, m.status())
			}
		}
		return nil
	})
	for _, o := range m.allOrders {
		if !o.isSent && m.chain.hasSeen(o) {
			m.judgeSent(o)
		}
	}
}

func (m *myPayVerseAPI) mine(step) {
	m.settle()
	m.chain.mine()
	m.judgeBlocks()
}

// judgeBlocks notes the payouts that new blocks have paid, and lets the node read those blocks.
func (m *myPayVerseAPI) judgeBlocks() {
	counts, err := m.chain.transfers()
	m.must(err)
	for _, o := range m.allOrders {
		for o.timesPaid < counts[callDataOf(o)] {
			m.judgePaid(o)
			m.meetings.end(o.reference)
		}
	}
	m.awaitReading()
}

func (m *myPayVerseAPI) moveRPCNode(s step) { m.setRPCNodeAway(s.arguments[0] == "away") }

func (m *myPayVerseAPI) setRPCNodeAway(isAway bool) {
	m.settle()
	m.chain.setAway(isAway)
	m.meetings.noteOnAllOpenOf(myPayVerse, chainTrouble)
	m.awaitReading()
}

// payTokensIn sends tokens to a user's address, perhaps in a block that is replaced after the node has read it.
func (m *myPayVerseAPI) payTokensIn(s step) {
	c := &credit{reference: m.reference("tokens"), customer: s.arguments[0], amount: 10_000 * (1 + s.number(1))}
	m.chain.change(func() { m.chain.model.Give(strings.ToLower(m.addresses[c.customer]), tokensOf(c.amount)) })
	m.credits = append(m.credits, c)
	m.meetings.note(c.reference, myPayVerse, deposits)
	if s.arguments[2] == "in-a-replaced-block" {
		m.awaitReading()
		m.chain.change(func() { m.chain.model.Reorganise(m.chain.model.Head() - 1) })
		m.judgeBlocks() // The block that replaces it has the transactions of the pool.
		c.isRecalled = true
		m.meetings.note(c.reference, chainTrouble)
	}
}

func (m *myPayVerseAPI) sweep(step) {
	m.at(m.owners[0]).post("/v1/customers/"+m.id+"/sweep", object{}, nil, "paused", "Chain not reachable")
}

func (m *myPayVerseAPI) owns(tenant string) bool {
	return tenant == myPayVerse || strings.Contains(tenant, m.id)
}

// available is the sum of a user's deposits, since the books do not hold what the business owes its users.
func (m *myPayVerseAPI) available(user string) int64 {
	var found result[struct {
		Wallet struct{ TotalDeposit float64 }
	}]
	m.program.get("/v1/customers/wallet/details?userId="+user, &found)
	return int64(math.Round(found.Result.Wallet.TotalDeposit * 1e6))
}

// submit gives each order an amount of its own, which the hot wallet pays, and no user.
func (m *myPayVerseAPI) submit(o *order) bool {
	user := o.customer
	o.customer = ""
	o.amount = 10_000*o.amount + int64(m.steps%10_000)
	return m.withdraw(user, o)
}

func (m *myPayVerseAPI) withdraw(user string, o *order) bool {
	in := object{"userId": user, "walletAddress": payeeAddresses[o.payee], "amount": tokensOf(o.amount)}
	var ordered result[tokenTransaction]
	isOrdered := m.program.with("Idempotency-Key", o.reference).post("/v1/assetsTransaction/WithdrawAsset", in, &ordered)
	o.id = ordered.Result.ID
	return isOrdered
}

const decisionPath = "/v1/assetsTransaction/withdraw/approve"

// payoutHasMovedOn has the refusals for a payout that screening holds, too.
var payoutHasMovedOn = []string{"not pending approval", "already", "Forbidden", "is suspended", "not read to its end"}

// approve rejects a payout that the business finds among the transfers of its hot wallet, because a restore has forgotten that it was paid.
func (m *myPayVerseAPI) approve(o *order) {
	m.at(m.owners[1]).post(decisionPath, object{"transactionId": o.id, "approve": o.timesPaid == 0}, nil, payoutHasMovedOn...)
}

// cancel reports false for a signed payout too, since only the blockchain decides on that.
func (m *myPayVerseAPI) cancel(o *order) bool {
	var cancelled result[tokenTransaction]
	if o.timesPaid == 0 {
		m.at(m.owners[1]).post("/v1/assetsTransaction/withdraw/cancel", object{"transactionId": o.id}, &cancelled, payoutHasMovedOn...)
	}
	return cancelled.Result.Status == "CANCELLED"
}

func (m *myPayVerseAPI) payouts(at stage) (ids []string) {
	for _, status := range map[stage][]string{requested: {"WAITING_APPROVAL"}, underWay: {"PENDING"}, givenBack: {"CANCELLED", "REJECTED"}}[at] {
		for _, t := range m.transactions(status) {
			o := m.orderOf(t.ID)
			// A restore has forgotten that it was paid, and its remark says so.
			isKnownAsPaid := at == givenBack && o != nil && o.timesPaid > 0 && t.Remark != ""
			if !isKnownAsPaid {
				ids = append(ids, t.ID)
			}
		}
	}
	return ids
}

func (m *myPayVerseAPI) tryAlone(string) string {
	waiting, _, found := fromNewest(m.payouts(requested), 0)
	approval := object{"transactionId": waiting, "approve": true}
	switch {
	case found && m.program.call(http.MethodPost, decisionPath, approval, nil).isGood():
		return "an approval with the key that has asked"
	case found && m.at(m.owners[0]).call(http.MethodPost, decisionPath, approval, nil).isGood():
		return "an approval by the maker of the key that has asked"
	}
	return ""
}

// work ends a pause. The business knows that nobody else has used its keys.
func (m *myPayVerseAPI) work() {
	var found result[struct{ Paused bool }]
	m.at(m.owners[0]).get("/v1/customers/"+m.id, &found)
	if !found.Result.Paused || m.chain.isAway {
		return
	}
	m.awaitReading()
	m.repeatForgottenOrders()
	if slices.ContainsFunc(m.allOrders, func(o *order) bool { return o.mustCancel }) {
		return
	}
	for _, p := range m.owners {
		m.at(p).attempt(http.MethodPatch, "/v1/customers/"+m.id, object{"paused": false}, nil, "read")
	}
}

func (m *myPayVerseAPI) undone() (err error) {
	m.mine(step{})
	status := m.status()
	for _, p := range status.Problems {
		err = errors.Join(err, fmt.Errorf("the problem %s lasts: %s", p.Code, p.Text))
	}
	onChain := m.chain.model.Balance(strings.ToLower(m.hot))
	if status.HotWallet.Balance.String() != onChain {
		err = errors.Join(err, fmt.Errorf("the hot wallet has %s, and the books %s", onChain, status.HotWallet.Balance))
	}
	for _, t := range m.transactions("COMPLETED") {
		if m.orderOf(t.ID).timesPaid == 0 {
			err = errors.Join(err, fmt.Errorf("the payout %+v is completed, and not on the blockchain", t))
		}
	}
	return err
}

func (m *myPayVerseAPI) calmDown() { m.setRPCNodeAway(false) }
