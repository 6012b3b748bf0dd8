package hotwallet

import (
	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/store"
)

var railRejects = fsm.Rejections{fsm.ErrNotPermitted, ErrNoCustomer, ErrInvalid}

// The commands by which the leader says what a chain shows.
var (
	// Pin fixes chain and token at first contact. Another chain later pauses the customer.
	Pin = fsm.Command[Contact, fsm.Nothing]{
		Name: "hotwallet.pin/1", Rejects: railRejects,
		Words: fsm.Words{Title: "Choice of a chain"},
	}
	// Observe books a stretch of blocks and ends what has become final.
	Observe = fsm.Command[Report, fsm.Nothing]{
		Name: "hotwallet.observe/1", Rejects: append(fsm.Rejections{ErrStale}, railRejects...),
		Words: fsm.Words{Title: "New blocks"},
	}
	// Rewind takes back what replaced blocks have shown.
	Rewind = fsm.Command[Fork, fsm.Nothing]{
		Name: "hotwallet.rewind/1", Rejects: append(fsm.Rejections{ErrStale}, railRejects...),
		Words: fsm.Words{Title: "Reorganization of a chain"},
	}
	// Note records what hinders a customer or its unsigned transactions.
	Note = fsm.Command[Trouble, fsm.Nothing]{
		Name: "hotwallet.note/1", Rejects: railRejects,
		Words: fsm.Words{Title: "State of a crypto transfer"},
	}
)

// Contact is the input of Pin.
type Contact struct {
	Customer string `cbor:"1,keyasint,omitempty"`
	Chain    Chain  `cbor:"2,keyasint"`
	Start    Block  `cbor:"3,keyasint"` // reading begins behind it; only the first one counts
}

// Report is all that the blocks behind After, up to To, show of a customer. They may be the same
// block. The rail has made sure, after reading, that both are on the present chain.
type Report struct {
	Customer string `cbor:"1,keyasint"`
	After    Block  `cbor:"2,keyasint"` // Customer.Read
	To       Block  `cbor:"3,keyasint"`
	Head     uint64 `cbor:"4,keyasint,omitempty"`
	Logs     []Log  `cbor:"5,keyasint,omitempty"`
	Uses     []Use  `cbor:"6,keyasint,omitempty"` // up to To; they may be older than After
	// Accounts are the hot wallets and all senders of open slots, exactly at To.
	// Leave all out where the node no longer has that state.
	Accounts   []Account      `cbor:"7,keyasint,omitempty"`
	PayoutCost custody.Native `cbor:"8,keyasint,omitempty"` // coins for one transfer; zero keeps the last
	// Blocks are those of Logs and Uses. As checkpoints they keep a Rewind from taking back too much.
	Blocks []Block `cbor:"9,keyasint,omitempty"`
	// Gap is the first block whose logs could not be read, or 0. Later reports bring them.
	Gap uint64 `cbor:"10,keyasint,omitempty"`
	// Unfinal is the block after the finalized one, which is on the branch of To. It is 1 if the node
	// has failed to say, and 0 if it does not know the tag: only then do confirmations decide.
	Unfinal uint64 `cbor:"11,keyasint,omitempty" since:"2"`
}

// Log is a Transfer log of the token from or to a wallet. Others are ignored.
type Log struct {
	Hash   string         `cbor:"1,keyasint"`
	Place  uint64         `cbor:"2,keyasint,omitempty"` // among its transaction's logs of the token
	Block  uint64         `cbor:"3,keyasint"`
	From   string         `cbor:"4,keyasint"`
	To     string         `cbor:"5,keyasint"`
	Amount custody.Native `cbor:"6,keyasint,omitempty"`
}

// Use is the transaction that has used a nonce of a wallet, whoever has signed it.
// It is reported only when its outcome is certain.
type Use struct {
	Sender   string         `cbor:"1,keyasint,omitempty"`
	Nonce    uint64         `cbor:"2,keyasint,omitempty"`
	Hash     string         `cbor:"3,keyasint,omitempty"`
	Block    uint64         `cbor:"4,keyasint,omitempty"`
	Reverted bool           `cbor:"5,keyasint,omitempty"`
	Fee      custody.Native `cbor:"6,keyasint,omitempty"`
	Logs     []Log          `cbor:"7,keyasint,omitempty"` // its own, whether or not the report has them too
}

// Account is a wallet as one block has it.
type Account struct {
	Address string         `cbor:"1,keyasint,omitempty"`
	Nonce   uint64         `cbor:"2,keyasint,omitempty"`
	Tokens  custody.Native `cbor:"3,keyasint,omitempty"` // needed of hot wallets only, like the rest
	Coins   custody.Native `cbor:"4,keyasint,omitempty"`
	// Pending is the nonce with the node's pool, needed while Pause.Unread: a forgotten payout may wait there.
	Pending uint64 `cbor:"5,keyasint,omitempty"`
}

// Fork is the input of Rewind.
type Fork struct {
	Customer string `cbor:"1,keyasint"`
	From     Block  `cbor:"2,keyasint"` // Customer.Read, whose number has another hash now
	To       Block  `cbor:"3,keyasint"` // the newest of Checkpoints that the chain still has
}

// Trouble is the input of Note.
type Trouble struct {
	Customer string `cbor:"1,keyasint"`
	// Raise starts problems. ChainChanged and ForeignTransaction pause, and only an owner ends them.
	Raise []Code `cbor:"2,keyasint,omitempty"`
	Clear []Code `cbor:"3,keyasint,omitempty"`
	Waits []Wait `cbor:"4,keyasint,omitempty"`
	// Refusals say why the node does not take signed transactions. An empty code says that it has taken one.
	Refusals []Wait `cbor:"5,keyasint,omitempty" since:"2"`
}

// VersionNeeded keeps a problem out of the log until its version is in force.
func (t Trouble) VersionNeeded() (needed uint32) {
	for _, code := range t.Raise {
		needed = max(needed, code.Since())
	}
	return needed
}

// Wait says why an approved transaction is not signed. WouldRevert ends it.
type Wait struct {
	Transaction store.ID `cbor:"1,keyasint"`
	Code        Code     `cbor:"2,keyasint,omitempty"`
}

func (r Report) valid() bool {
	log := func(l Log) bool {
		return isHash(l.Hash) && isAddress(l.From) && isAddress(l.To) && l.Amount.Valid() && l.Block > 0 && l.Block <= r.To.Number
	}
	use := func(u Use) bool {
		return isHash(u.Hash) && isAddress(u.Sender) && u.Fee.Valid() && u.Block > 0 && u.Block <= r.To.Number && every(u.Logs, log)
	}
	account := func(a Account) bool { return isAddress(a.Address) && a.Tokens.Valid() && a.Coins.Valid() }
	block := func(b Block) bool { return isHash(b.Hash) && b.Number <= r.To.Number }
	return (r.To == r.After || r.To.Number > r.After.Number) && block(r.To) && every(r.Blocks, block) && r.PayoutCost.Valid() &&
		every(r.Logs, log) && every(r.Uses, use) && every(r.Accounts, account)
}
