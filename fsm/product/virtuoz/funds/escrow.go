package funds

import (
	"cmp"
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Stake is the money of one escrow contract.
type Stake struct {
	Escrow        store.ID
	Buyer, Seller store.ID // a self-held contract has no seller
	Amount        ledger.Amount
	Currency      string
	Description   string // encrypted
}

// Shares say who gets a stake. Buyer and Seller add up to it, and the seller bears the fee.
type Shares struct {
	Type               Type
	Buyer, Seller, Fee ledger.Amount
}

// Booked names the transaction of a stake, and its chain entry.
type Booked struct {
	ID     store.ID
	Entry  string
	Height uint64
}

// Lock moves a stake from its buyer into escrow, or answers ErrInsufficient.
func Lock(ctx *fsm.Context, s Stake) (Booked, error) {
	p := positionOf(ctx, s.Buyer, s.Currency)
	if err := coversBeside(ctx, p.Wallet, p.withheldForDebt(ctx), s.Amount, s.Currency); err != nil {
		return Booked{}, err
	}
	p.InEscrow += s.Amount
	positions.Put(ctx, p)
	return s.book(ctx, EscrowFund, []ledger.Posting{{Debit: p.Wallet, Credit: house(ledger.Escrow, s.Currency, ""), Amount: s.Amount}}, s.Buyer)
}

// Unlock pays a stake out, to suspended customers too. Without a seller all goes back to the buyer.
func Unlock(ctx *fsm.Context, s Stake, to Shares) (Booked, error) {
	if s.Seller == "" {
		to = Shares{Type: to.Type, Buyer: s.Amount}
	}
	if to.Buyer+to.Seller != s.Amount || min(to.Buyer, to.Fee, to.Seller-to.Fee) < 0 {
		return Booked{}, fmt.Errorf("%+v are no shares of %d", to, s.Amount)
	}
	if to.Seller > 0 && screening.Stops(ctx, s.Buyer) { // The stake is still the buyer's money.
		return Booked{}, wallet.ErrInactive
	}
	buyer, from := positionOf(ctx, s.Buyer, s.Currency), house(ledger.Escrow, s.Currency, "")
	buyer.InEscrow -= s.Amount
	positions.Put(ctx, buyer)
	postings, paid := make([]ledger.Posting, 0, 3), make([]store.ID, 0, 2)
	if to.Seller > to.Fee {
		seller, err := open(ctx, s.Seller, s.Currency)
		if err != nil {
			return Booked{}, err
		}
		postings, paid = append(postings, ledger.Posting{Debit: from, Credit: seller.Wallet, Amount: to.Seller - to.Fee}), append(paid, s.Seller)
	}
	if to.Buyer > 0 {
		postings, paid = append(postings, ledger.Posting{Debit: from, Credit: buyer.Wallet, Amount: to.Buyer}), append(paid, s.Buyer)
	}
	if to.Fee > 0 {
		postings = append(postings, ledger.Posting{Debit: from, Credit: house(ledger.Fees, s.Currency, ""), Amount: to.Fee})
	}
	return s.book(ctx, to.Type, postings, paid...)
}

// book makes the chain entry from which ofEscrow reads the transaction.
func (s *Stake) book(ctx *fsm.Context, kind Type, postings []ledger.Posting, customers ...store.ID) (Booked, error) {
	private := []ledger.Member{ledger.Text(createdBy, string(actingUser(ctx))), ledger.Text(escrowID, string(s.Escrow))}
	done, err := move(ctx, kind, s.Description, private, postings)
	if err != nil {
		return Booked{}, err
	}
	id := store.ID(done.Out)
	if id == "" {
		id = store.ID(ledger.SiblingOf(done.In, 0))
	}
	for _, user := range customers {
		list(ctx, user, id)
	}
	return Booked{id, done.Entry, ledger.Size(ctx)}, nil
}

// ofEscrow reads a transaction from its first leg. That of a split is the seller's.
func ofEscrow(r store.Reader, m *ledger.Movement) Transaction {
	t := Transaction{
		ID: store.ID(m.ID), Status: Posted, Amount: -m.Net, Currency: m.Currency, Reference: Reference{OfEscrow, store.ID(m.PrivateText(escrowID))},
		Description: m.PrivateText("memo"), Legs: legsOf(r, m.Legs), Height: m.Height,
		CreatedBy: store.ID(m.PrivateText(createdBy)), CreatedAt: m.At, UpdatedAt: m.At,
	}
	t.User = cmp.Or(t.Legs[0].Owner, t.Legs[1].Owner)
	for _, kind := range [...]Type{EscrowFund, EscrowRelease, EscrowRefund, EscrowSplit} {
		if kinds[kind] == m.Kind {
			t.Type = kind
		}
	}
	return t
}
