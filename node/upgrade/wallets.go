package upgrade

import (
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// wallet converts one wallet. 8e3049b had no merchants, so nobody has agreed to their
// charges: a wallet that did not deny them gets the policy of a new wallet.
func (c *converter) wallet(old *oldWallet) error {
	w := wallet.Wallet{
		ID: old.ID, Owner: old.Owner, Tenant: identity.AEVION, Currency: old.Currency, Name: old.Name, Status: wallet.Status(old.Status),
		Primary: old.Primary, Merchant: old.Merchant, Metadata: old.Metadata, CreatedAt: old.CreatedAt, FrozenReason: old.FrozenReason,
		Charges: wallet.Policy(settings.MerchantCharges.Of(c.batch)),
	}
	if old.DenyCharges {
		w.Charges = wallet.Deny
	}
	if w.Status == wallet.Frozen {
		c.frozen++
	}
	texts := []*string{&w.Metadata} // what the state machine has written itself stays in clear
	if w.Name != w.Currency+" wallet" {
		texts = append(texts, &w.Name)
	}
	if w.FrozenReason != "account_deleted" {
		texts = append(texts, &w.FrozenReason)
	}
	if err := c.seal(w.Owner, texts...); err != nil {
		return err
	}
	return put(c, "wallet.wallets", w)
}

func (c *converter) walletStats(s *wallet.Stats) error {
	s.Tenant, s.Frozen = identity.AEVION, c.frozen
	return put(c, "wallet.stats", *s)
}

func (c *converter) paymentRef(ref *paymentRef) error {
	done, err := moved(ref.Result)
	if err != nil {
		return err
	}
	ref.Result = store.Encode(&done)
	switch ref.Kind {
	case "deposit":
		ref.To = ref.Wallet
	case "withdraw":
		ref.Kind, ref.To = "withdrawal", ledger.System(identity.AEVION, ledger.Payout, done.Currency)
	}
	if ref.Email != "" {
		if ref.Email, err = c.hashMail(canonicalMail(ref.Email)); err != nil {
			return err
		}
	}
	return put(c, "wallet.payment_refs", *ref)
}
