package treasury_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
)

// crew is a customer under dual control. The administrator ada has named olga its first owner,
// and both have agreed on the owner otto.
type crew struct {
	*firm
	people map[string]fsm.Actor
}

func newCrew(t *testing.T, version uint32) crew {
	f := bank.New(t, fsmtest.Options{Version: version}).NewFirm(true)
	c := crew{f, map[string]fsm.Actor{"ada": f.Actor}}
	twoPeople(f)
	c.grants("olga", access.Owner, "ada")
	c.grants("otto", access.Owner, "olga", "ada")
	return c
}

func (c crew) guard() { c.Set("MYPAYVERSE_INDEPENDENT_APPROVAL", "1") }

// grants lets some people ask for the same role of somebody, one after the other.
func (c crew) grants(name string, role access.Role, by ...string) (last access.Granted) {
	c.Helper()
	if _, known := c.people[name]; !known {
		c.people[name] = c.Verified(name)
	}
	for _, owner := range by {
		last = bank.By(c.Bank, c.people[owner], access.GrantAccess, access.NewGrant{Customer: c.ID, Role: role, Email: name})
	}
	return last
}

// makesKey lets somebody ask for a key, which acts as "key" once it is made.
func (c crew) makesKey(by string, role access.Role) {
	made := bank.By(c.Bank, c.people[by], access.GrantAccess, c.NewKey(role))
	c.people["key"] = made.Key.Actor()
}

func (c crew) revokes(by string, g access.Granted) {
	bank.By(c.Bank, c.people[by], access.RevokeAccess, access.Revocation{Customer: c.ID, Grant: g.Grant.ID})
}

func (c crew) asks(name string) treasury.Decision {
	c.Helper()
	payout := bank.By(c.Bank, c.people[name], treasury.Pay, c.Order("500"))
	return treasury.Decision{Subject: treasury.Subject{ID: payout.Transaction.ID}, Approve: true}
}

// approves wants all but the last of some people to be refused as related to the asker.
func (c crew) approves(d treasury.Decision, names ...string) {
	c.Helper()
	for _, name := range names[:len(names)-1] {
		c.As(c.people[name])
		_ = fsmtest.Rejects(c.Machine, treasury.Decide, d, access.ErrRelated)
	}
	bank.By(c.Bank, c.people[names[len(names)-1]], treasury.Decide, d)
}

func TestNobodyApprovesForAnAccountThatTheyHaveLetIn(t *testing.T) {
	for name, play := range map[string]func(crew){
		"neither directly nor through a chain": func(c crew) {
			c.grants("twin", access.Payer, "olga")
			c.approves(c.asks("twin"), "olga", "ada", "otto")
		},
		"nor for who has let them in": func(c crew) { c.approves(c.asks("ada"), "olga", "otto") },
		"nor for the key of such an account": func(c crew) {
			c.makesKey("olga", access.Payer)
			c.approves(c.asks("key"), "ada", "otto")
		},
		"nor by a key": func(c crew) {
			c.makesKey("otto", access.Approver)
			c.makesKey("olga", access.Approver)
			c.grants("twin", access.Payer, "olga")
			c.approves(c.asks("twin"), "key", "otto")
		},
		"nor after the role is revoked": func(c crew) {
			role := c.grants("twin", access.Payer, "olga")
			payout := c.asks("twin")
			c.revokes("olga", role)
			c.approves(payout, "olga", "otto")
		},
		"nor after another owner has lowered the role": func(c crew) {
			c.grants("twin", access.Payer, "olga")
			payout := c.asks("twin")
			c.grants("twin", access.Viewer, "otto")
			c.approves(payout, "olga", "otto")
		},
		"nor after granting it twice": func(c crew) {
			c.grants("twin", access.Payer, "olga", "olga")
			c.approves(c.asks("twin"), "olga", "otto")
		},
		"nor after it has confirmed itself": func(c crew) {
			c.grants("olga", access.Owner, "olga")
			c.approves(c.asks("olga"), "ada", "otto")
		},
		"nor with one such account for another": func(c crew) {
			c.Set("AEVION_FOUR_EYES", "0")
			c.grants("judge", access.Approver, "otto")
			c.grants("twin", access.Payer, "otto")
			twoPeople(c.firm)
			c.approves(c.asks("twin"), "judge", "olga")
		},
		"unless a second owner has confirmed it": func(c crew) {
			c.grants("pat", access.Payer, "olga", "otto")
			c.approves(c.asks("pat"), "olga")
		},
		"unless an administrator has confirmed it": func(c crew) {
			c.grants("pat", access.Payer, "olga", "ada")
			c.approves(c.asks("pat"), "olga")
		},
		"two whom an administrator has let in are independent": func(c crew) {
			c.grants("pat", access.Payer, "ada")
			c.approves(c.asks("pat"), "ada", "olga")
		},
		"unless the setting is off": func(c crew) {
			c.Set("MYPAYVERSE_INDEPENDENT_APPROVAL", "0")
			c.grants("twin", access.Payer, "olga")
			c.approves(c.asks("twin"), "olga")
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCrew(t, fsm.NewestVersion)
			c.guard()
			play(c)
		})
	}
}

func TestRelatedOwnersRotateNothingButMayLetSomebodyIn(t *testing.T) {
	c := newCrew(t, fsm.NewestVersion)
	c.guard()
	waits := func(name string) bool {
		return bank.By(c.Bank, c.people[name], treasury.Rotate, c.NewWallet(hotwallet.HotName(1))).Waiting
	}
	c.Equal([]bool{waits("ada"), waits("olga"), waits("ada"), waits("otto")}, []bool{true, true, true, false})
	c.Equal(c.grants("judge", access.Approver, "ada", "olga").Waiting, false)
	c.approves(c.asks("olga"), "ada", "judge")
}

func TestGrantsOfVersionOneSayWhoHasLetThemIn(t *testing.T) {
	c := newCrew(t, 1)
	c.grants("judge", access.Approver, "olga", "otto")
	c.grants("pat", access.Payer, "olga", "otto") // Version 1 has no confirmation.
	role := c.grants("twin", access.Payer, "olga")
	first, second := c.asks("twin"), c.asks("twin")
	bank.By(c.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	c.guard()
	c.approves(first, "olga", "ada", "otto")
	c.revokes("olga", role)
	c.approves(second, "olga", "judge")
	c.approves(c.asks("otto"), "ada", "judge")
	c.approves(c.asks("pat"), "olga", "otto")
	c.grants("pat", access.Payer, "otto")
	c.approves(c.asks("pat"), "olga")
}

func TestThoseWhoDecideNeedASecondFactor(t *testing.T) {
	c := newCrew(t, fsm.NewestVersion)
	c.grants("pat", access.Payer, "olga")
	c.grants("judge", access.Approver, "olga", "otto")
	c.makesKey("olga", access.Payer)
	c.Set("MYPAYVERSE_REQUIRE_MFA", "1")
	for _, name := range []string{"ada", "otto", "judge"} {
		payout := c.asks("key")
		c.asks("pat")
		c.As(c.people[name])
		_ = fsmtest.Rejects(c.Machine, treasury.Decide, payout, identity.ErrWeakSession)
		fsmtest.Must(c.Machine, identity.OfferFactor, identity.NewFactor{Version: 1, Secret: "sealed"})
		fsmtest.Must(c.Machine, identity.ConfirmFactor, identity.Confirmation{Secret: "sealed", Code: identity.Code{Step: 1}})
		c.approves(payout, name)
	}
}

func TestFinalizingAsksAnOldProductionLedgerForASecondFactor(t *testing.T) {
	c := newCrew(t, 1)
	c.grants("pat", access.Payer, "olga")
	bank.By(c.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 6})
	first, second := c.asks("pat"), c.asks("pat")
	c.Set("AEVION_ENV", "production")
	c.approves(first, "otto")

	bank.By(c.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7})
	c.As(c.people["otto"])
	_ = fsmtest.Rejects(c.Machine, treasury.Decide, second, identity.ErrWeakSession)
}
