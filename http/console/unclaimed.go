package console

import (
	"iter"

	"coffer/fsm/wallet"
	"coffer/store"
)

// UnclaimedQueue is the wallets of a platform whose owners cannot reach their money. How it is
// paid out is the surface's to offer.
func UnclaimedQueue(platform string, roles []string, offer func(*Visit, wallet.Unclaimed, *Card)) Queue {
	return QueueOf[wallet.Unclaimed]{
		Kind: "Unclaimed money", Roles: roles,
		Value: func(v *Visit, u wallet.Unclaimed) Value { return ValueOf(wallet.Balance(v.View, u.Wallet), u.Currency) },
		Rows: func(v *Visit) iter.Seq2[store.Cursor, wallet.Unclaimed] {
			return wallet.AllUnclaimed(v.View, platform, nil)
		},
		Matter: func(_ *Visit, u wallet.Unclaimed) Matter { return Matter{ID: u.Wallet, Since: u.Since} },
		Head: func(v *Visit, u wallet.Unclaimed) Card {
			return Card{
				Title: "Unclaimed money", Sum: Amount(wallet.Balance(v.View, u.Wallet), u.Currency),
				Asked: Text("Its owner has had no way to it since %v.", v.When(u.Since)),
			}
		},
		Fill: func(v *Visit, u wallet.Unclaimed, c *Card) {
			c.Facts = Facts{F("Owner", v.Person(u.Tenant, u.Owner)), F("Wallet", Mono(string(u.Wallet)))}
			offer(v, u, c)
			if wallet.Screened(v.View, u.Wallet) {
				v.AwaitScreening(c, u.Owner)
			}
		},
	}
}

// DocumentEnd asks whoever verifies an identity when its document ends.
var DocumentEnd = Field{
	Name: "documentExpiresOn", Label: "Last day of the document", Hint: "The verification ends after that day. Leave it empty if the document has no end.",
	Type: "date", Optional: true,
}
