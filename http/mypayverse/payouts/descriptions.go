package payouts

// destinationRules says in the OpenAPI document where a payout cannot go.
const destinationRules = "A payout gets 400 if it goes to one of the customer's hot wallets, to its token's contract, or to a burn address or token contract that " +
	"VirtuOZ's custody refuses on Ethereum. Coffer checks again before it approves and before it signs. An approved payout that fails this " +
	"check stays `PENDING` until it is cancelled or expires. The built-in blockchain accepts burn addresses, except the zero address."

// approvalRules says in the OpenAPI document who can decide a payout, and when.
const approvalRules = "In production, and while `COFFER_FOUR_EYES` is on, the approver must not be the person who requested the payout or made its key. An " +
	"approval gets 403 while that person is suspended, or while screening holds the payout.\n\n" +
	"After a restore, nobody can reject a payout until Coffer has read the blockchain up to its " +
	"head. Read the `remark` first, because the payout may have been paid."
