package clearing

import (
	"cmp"

	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/fsm/wallet"
)

// Decline says why a payment is refused.
type Decline struct {
	Code   string `cbor:"1,keyasint,omitempty"` // of ISO 8583
	Reason string `cbor:"2,keyasint,omitempty"`
}

// Approved is the response code of what is not declined.
const Approved = "00"

var (
	passed         Decline
	suspectedFraud = Decline{"59", "SUSPECTED_FRAUD"}
	notActivated   = Decline{"78", "CARD_NOT_ACTIVATED"}
)

// checks are made in this order, and the first that fails decides.
var checks = [...]func(*attempt) Decline{
	numberKnown, notReported, notExpired, cardActive, plasticThere, ownerActive, rightCVV, rightPIN, authenticated,
	rulesAllow, withinLimits, fundsCover, partnerAgrees,
}

// How many checks are made of what moves no money.
const (
	checksOfInquiry     = 9
	checksWithoutAmount = 10
)

func (a *attempt) judge() Decline {
	made := checks[:]
	if a.Type == Inquiry {
		made = made[:checksOfInquiry]
	} else if a.Card.Asked.Original == 0 || a.cleared.Card.Totals.Final { // there is nothing to hold
		made = made[:checksWithoutAmount]
	}
	for _, check := range made {
		if d := check(a); d != passed {
			return d
		}
	}
	return passed
}

func when(fails bool, d Decline) Decline {
	if fails {
		return d
	}
	return passed
}

func numberKnown(a *attempt) Decline {
	return when(a.card.Number == 0, Decline{"14", "CARD_NOT_FOUND"})
}

var incidents = map[issuing.Incident]Decline{issuing.Lost: {"41", "CARD_LOST"}, issuing.Stolen: {"43", "CARD_STOLEN"}, issuing.Fraud: suspectedFraud}

func notReported(a *attempt) Decline { return incidents[a.card.Reported] }

func notExpired(a *attempt) Decline {
	given := a.request.Message.Card.Expiry
	wrong := given != a.card.Expiry && (given != 0 || a.request.Entry.Remote())
	return when(wrong || a.card.Expired(a.ctx.Now), Decline{"54", "EXPIRED_CARD"})
}

var restrictions = map[issuing.Status]string{issuing.Frozen: "CARD_FROZEN", issuing.Blocked: "CARD_BLOCKED"}

func cardActive(a *attempt) Decline {
	return cmp.Or(when(!a.card.Activated(), notActivated),
		when(a.card.Status != issuing.Active, Decline{"62", cmp.Or(restrictions[a.card.Status], "CARD_CLOSED")}))
}

func plasticThere(a *attempt) Decline {
	needed := a.request.Entry == Chip || a.request.Entry == Magstripe || a.Type == account.Withdrawal
	return when(needed, cmp.Or(when(a.card.Converting(), notActivated), when(a.card.Type == issuing.Virtual, Decline{"57", "NOT_PERMITTED"})))
}

var accountUnavailable = Decline{"05", "ACCOUNT_UNAVAILABLE"}

func ownerActive(a *attempt) Decline {
	h, _ := holder.Get(a.ctx, a.Tenant, a.card.Holder)
	stopped := h.Status != holder.Active || a.account.Status != account.Active || wallet.Stopped(a.ctx, a.account.Wallet)
	return when(stopped, accountUnavailable)
}

func rightCVV(a *attempt) Decline {
	verdict := issuing.CheckCVV(a.ctx, &a.card, a.request.Message.Card)
	missing := verdict == issuing.Absent && a.request.Entry.Remote() && !a.request.MerchantInitiated
	return cmp.Or(when(verdict == issuing.Locked, suspectedFraud), when(verdict == issuing.Wrong || missing, Decline{"82", "CVV_MISMATCH"}))
}

func rightPIN(a *attempt) Decline {
	switch issuing.CheckPIN(a.ctx, &a.card, a.request.Message.Card) {
	case issuing.Absent:
		return when(a.Type == account.Withdrawal, Decline{"55", "PIN_REQUIRED"})
	case issuing.Wrong:
		return Decline{"55", "WRONG_PIN"}
	case issuing.Locked:
		return Decline{"75", "PIN_LOCKED"}
	}
	return passed
}

func authenticated(a *attempt) Decline {
	switch r := a.request; {
	case !a.card.Enrolled, r.Entry != Online, r.MerchantInitiated, r.ThreeDS == "Y", r.ThreeDS == "A":
		return passed
	case r.ThreeDS == "N", r.ThreeDS == "R":
		return Decline{"59", "AUTHENTICATION_FAILED"}
	case a.card.Tier.Network == "VISA":
		return Decline{"1A", "AUTHENTICATION_REQUIRED"}
	}
	return Decline{"65", "AUTHENTICATION_REQUIRED"}
}

func rulesAllow(a *attempt) Decline {
	own, app, m := rulesOf(a.ctx, a.Tenant, a.card.Lineage), rulesOf(a.ctx, a.Tenant, 0), &a.request.Message.Merchant
	return cmp.Or(when(own.blocks(a) && a.card.Terms(a.ctx).FraudRules, Decline{"57", "SECURITY_SETTING"}),
		when(!own.Controls.allow(m) || !app.Controls.allow(m), Decline{"57", "MERCHANT_NOT_ALLOWED"}))
}

func withinLimits(a *attempt) Decline {
	limit, exceeded := account.Exceeded(a.ctx, account.OfCard(a.card.Lineage), a.Type, a.Currency, a.Card.Asked.Billed)
	return when(exceeded && a.card.Terms(a.ctx).Limits, cmp.Or(when(limit.Counts(), Decline{"65", "COUNT_EXCEEDED"}), Decline{"61", "LIMIT_EXCEEDED"}))
}

func fundsCover(a *attempt) Decline {
	amount, open := a.needs()
	return when(open && !a.account.MaySpend(a.ctx, amount), Decline{"51", "INSUFFICIENT_FUNDS"})
}
