package hotwallet_test

import (
	"strconv"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

func TestAPayoutIsHeldUntilFinalAndPostedRoundedUp(t *testing.T) {
	s := newShop(t)
	id := s.pay("1.000000000000000001")
	tx := s.sign(id)
	s.confirm(tx)
	s.shows(id, hotwallet.Completed, "")
	s.holds("998.999999999999999999", "1.000000000000000001")
	refused(s, cancel, id, hotwallet.ErrCompleted)

	s.replace(1)
	s.observe()
	s.shows(id, hotwallet.Pending, "")
	refused(s, hotwallet.Sign, s.signing(hot, id), hotwallet.ErrStale)
	s.confirm(tx)
	s.confirm()
	s.Equal(s.posted(), 1000_000_000)
	s.confirm()
	s.Equal(s.posted(), 998_999_999)
	s.holds("998.999999999999999999", "0")
}

func TestBeyondALimitAnotherPersonDecides(t *testing.T) {
	s := newShop(t)
	s.Set("AEVION_FOUR_EYES", "1")
	s.configure(func(c *hotwallet.Settings) { c.DailyUserLimit, c.DailyLimit = "150", "160" })
	large, huge := s.pay("100.000000000000000001"), s.pay("900")
	s.shows(large, hotwallet.Waiting, "")
	s.shows(s.pay("100"), hotwallet.Pending, "")
	s.shows(s.pay("51"), hotwallet.Waiting, "")
	s.shows(s.pay("50"), hotwallet.Pending, "")
	bobs := order("11")
	bobs.User = "bob"
	s.shows(must(s, pay, bobs).ID, hotwallet.Waiting, "")
	s.Advance(store.Day)
	s.shows(s.pay("12"), hotwallet.Pending, "")
	s.holds("1000", "162")

	refused(s, decide, hotwallet.Decision{ID: large}, identity.ErrSecondPerson)
	s.Actor.ID = "another"
	must(s, decide, hotwallet.Decision{ID: large})
	s.shows(large, hotwallet.Rejected, "")
	refused(s, decide, hotwallet.Decision{ID: large, Approve: true}, hotwallet.ErrNotWaiting)
	refused(s, decide, hotwallet.Decision{ID: huge, Approve: true}, hotwallet.ErrInsufficient)
	s.mine(s.transfer(stranger, hot, tokens("62")))
	must(s, decide, hotwallet.Decision{ID: huge, Approve: true, Sight: hotwallet.Sight{Hot: s.account(hot)}})
	refused(s, pay, order("1"), hotwallet.ErrInsufficient)

	s.configure(func(c *hotwallet.Settings) { c.Destinations = []string{stranger} })
	s.holds("1000", "0")
	refused(s, decide, hotwallet.Decision{ID: huge, Approve: true}, hotwallet.ErrDestination)
}

func TestRepeatsPayOnce(t *testing.T) {
	s := newShop(t)
	keyed := order("5")
	keyed.Key = "key"
	id := must(s, pay, keyed).ID
	s.Advance(30 * store.Day)
	refused(s, pay, order("5.0"), hotwallet.ErrJustSent)
	s.confirm(s.sign(id))
	s.Equal(must(s, pay, keyed), s.get(id))
	s.confirm(s.sign(s.pay("5")))
	refused(s, pay, order("5"), hotwallet.ErrJustSent)
	keyed.Amount = "6"
	refused(s, pay, keyed, fsm.ErrKeyReused)
}

func TestAPayoutNeedsTokenChainAndADestination(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}, desk), false, "")
	o := order("101")
	refused(s, pay, o, hotwallet.ErrNoToken)
	s.configure(func(c *hotwallet.Settings) { c.Token = token })
	refused(s, configure, hotwallet.Settings{AutoLimit: "1", Token: payee}, hotwallet.ErrTokenFixed)
	refused(s, configure, hotwallet.Settings{AutoLimit: "100.1", Token: token}, hotwallet.ErrInvalid)
	refused(s, pay, o, hotwallet.ErrUnreachable)
	o.Sight.Contact = hotwallet.Contact{Chain: testChain, Start: s.head()}
	must(s, pay, o)
	for _, o.To = range []string{zero, burn, tether, token, hot} {
		refused(s, pay, o, hotwallet.ErrDestination)
	}
	for _, amount := range []hotwallet.Tokens{"0", "-1", "0.0000000000000000001"} {
		refused(s, pay, order(amount), hotwallet.ErrInvalid)
	}
}

func TestOnlyAFinalBlockFreesWhatWasSigned(t *testing.T) {
	for _, c := range []struct {
		name   string
		mined  func(tx *sent, filler sent, unknown string)
		status hotwallet.Status
		code   hotwallet.Code
	}{
		{"the payout wins", func(*sent, sent, string) {}, hotwallet.Completed, ""},
		{"the filler wins", func(tx *sent, filler sent, _ string) { *tx = filler }, hotwallet.Cancelled, hotwallet.CancelledByRequest},
		{"it reverts", func(tx *sent, _ sent, _ string) { tx.reverts = true }, hotwallet.Cancelled, hotwallet.RevertedOnChain},
		{"it moves nothing", func(tx *sent, _ sent, _ string) { tx.amount = "" }, hotwallet.Waiting, ""},
		{"a forgotten variant pays", func(tx *sent, _ sent, hash string) { tx.hash = hash }, hotwallet.Completed, ""},
		{"a stranger uses the nonce", func(tx *sent, _ sent, hash string) { tx.hash, tx.amount = hash, "" }, hotwallet.Cancelled, hotwallet.ForeignTransaction},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newShop(t)
			id := s.pay("10")
			tx := s.sign(id)
			_, unasked := s.vary(tx, true)
			must(s, cancel, id)
			filler, asked := s.vary(tx, true)
			s.Equal([]bool{unasked, asked}, []bool{false, true})
			s.Advance(30 * store.Day)
			must(s, hotwallet.Expire, fsm.Nothing{})
			must(s, hotwallet.Note, hotwallet.Trouble{Customer: customer, Waits: []hotwallet.Wait{{Transaction: id, Code: hotwallet.WouldRevert}}})

			c.mined(&tx, filler, s.newHash())
			s.confirm(tx)
			s.confirm()
			s.holds(s.account(hot).Tokens.Format(18), "10")
			s.confirm()
			s.holds(s.account(hot).Tokens.Format(18), "0")
			s.shows(id, c.status, c.code)
			s.Equal(s.customer().Paused(), c.code == hotwallet.ForeignTransaction)
		})
	}
}

func TestWhatFindsNoRoomInTheWindowWaitsAndExpires(t *testing.T) {
	s := newShop(t)
	id := s.pay("99")
	deposed := s.signing(hot, id)
	for i := range hotwallet.Window {
		s.sign(s.pay(hotwallet.Tokens(strconv.Itoa(i + 1))))
		refused(s, hotwallet.Sign, deposed, hotwallet.ErrStale)
	}
	refused(s, hotwallet.Sign, s.signing(hot, id), hotwallet.ErrStale)
	must(s, hotwallet.Note, hotwallet.Trouble{Customer: customer, Waits: []hotwallet.Wait{{Transaction: id, Code: hotwallet.GasPriceTooHigh}}})
	must(s, hotwallet.Expire, fsm.Nothing{})
	s.shows(id, hotwallet.Pending, hotwallet.GasPriceTooHigh)
	s.Advance(store.Day + store.Second)
	must(s, hotwallet.Expire, fsm.Nothing{})
	s.shows(id, hotwallet.Cancelled, hotwallet.Expired)
	s.holds("1000", "136")
}
