package wallet

import (
	"coffer/fsm"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

// caps are the limits of one customer, in tiyin. A command reads them once and
// counts what it has moved itself.
type caps struct {
	user     store.ID
	kyc      kyc.Status
	factor   int64 // by which KYC lifts caps
	highest  int64 // of one movement
	outgoing int64 // of this month so far
	month    int64 // of a month's outgoing sum, before KYC
}

func capsOf(ctx *fsm.Context, tenant string, user store.ID) caps {
	c := caps{user: user, kyc: kyc.StatusOf(ctx, tenant, user), factor: 1}
	if c.kyc == kyc.Verified {
		c.factor = settings.VerifiedFactor.Of(ctx)
	}
	c.highest = limits.Cap(settings.MaxTransfer.Of(ctx), c.factor)
	if c.kyc == kyc.Verified {
		return c
	}
	month, _ := limits.MonthOf(ctx.Now)
	c.outgoing = limits.VolumeOf(ctx, user, month).Outgoing
	c.month = settings.KYCThreshold.Of(ctx) * limits.MinorPerUnit
	return c
}

// loadCaps reads the limits that the present movement counts for: those of who
// pays, or of who gets money from outside.
func (m *mover) loadCaps() {
	customer := m.user
	if m.op.Payer.System != "" {
		customer = m.to.Owner
	} else if m.from.Owner != "" {
		customer = m.from.Owner
	}
	if m.caps.user != customer || m.caps.kyc == "" {
		m.caps = capsOf(m.ctx, m.tenant, customer)
	}
}

// single refuses an amount above the cap of one movement.
func (c *caps) single(r store.Reader, refusal *fsm.Rejection, amount ledger.Amount, currency string) error {
	if limits.CapAmount(r, int64(amount), currency) <= c.highest {
		return nil
	}
	return refusal.With(fsm.Number("max", c.highest))
}

// sums refuses what lifts the payer's month above the KYC threshold, or the
// payee's deposits of the last 24 hours above their cap.
func (m *mover) sums(counted int64) error {
	if m.from.Owner != "" && m.caps.kyc != kyc.Verified && m.caps.outgoing+counted > m.caps.month {
		return ErrKYCRequired.With(fsm.Number("threshold", m.caps.month), fsm.Number("monthlyOutgoing", m.caps.outgoing),
			fsm.Text("kycStatus", string(m.caps.kyc)))
	}
	if m.op.Daily == nil {
		return nil
	}
	return m.caps.daily(m.ctx, m.op.Daily, counted)
}

// daily refuses what lifts the deposits of the last 24 hours above their cap.
func (c *caps) daily(ctx *fsm.Context, refusal *fsm.Rejection, counted int64) error {
	highest, used := limits.Cap(settings.DailyDepositCap.Of(ctx), c.factor), limits.Deposited(ctx, c.user)
	if used+counted > highest {
		return refusal.With(fsm.Number("cap", highest), fsm.Number("used", used))
	}
	return nil
}

// MayDeposit returns what an amount counts for caps, if its owner may deposit so
// much now.
func MayDeposit(ctx *fsm.Context, w *Wallet, amount ledger.Amount) (counted int64, err error) {
	c := capsOf(ctx, w.Tenant, w.Owner)
	counted = limits.CapAmount(ctx, int64(amount), w.Currency)
	return counted, c.daily(ctx, ErrDepositCap, counted)
}
