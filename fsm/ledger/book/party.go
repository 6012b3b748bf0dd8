package book

import (
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// Party is a person or a company that is linked to accounts of a ledger. While screening has not cleared the party,
// these accounts have the flag ledger.Stopped.
type Party struct {
	Subject  store.ID   `cbor:"1,keyasint"`
	Ledger   string     `cbor:"2,keyasint"`
	Name     string     `cbor:"3,keyasint"` // the id that the client has given the party
	Who      Who        `cbor:"4,keyasint"`
	Accounts []store.ID `cbor:"5,keyasint,omitempty"`
}

// Who holds the data of a party or a payee that screening checks.
type Who struct {
	Sealed string `cbor:"1,keyasint"` // encrypted with the appliance's key
	Facts  string `cbor:"2,keyasint"` // a keyed hash of the same data
}

// Ref identifies the party as a subject of screening.
func (p *Party) Ref() screening.Ref {
	return screening.Ref{ID: p.Subject, Kind: screening.Party, Tenant: p.Ledger}
}

var (
	parties = store.NewTable("book.parties", func(p *Party) store.ID { return p.Subject }).Since(screening.Since)
	byName  = store.AddUnique(parties, "name", func(p *Party) (nameKey, bool) { return nameIn(p.Ledger, p.Name), true })
)

// These constants limit how many accounts one party may have, and how many parties one account may have.
const (
	MaxPartyAccounts = 100
	MaxParties       = 100 // per account
)

// ErrNoParty means that the ledger has no party with the given id.
var ErrNoParty = fsm.Reject(fsm.NotFound, "party_not_found")

// FindParty returns a party of a ledger by the id that the client has given it.
func FindParty(r store.Reader, ledger, name string) (Party, bool) {
	return byName.Get(r, nameIn(ledger, name))
}

// PartyOf returns the party with the given screening subject id.
func PartyOf(r store.Reader, subject store.ID) (Party, bool) { return parties.Get(r, subject) }

// Parties iterates over the parties of all ledgers.
func Parties(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, Party] {
	return parties.Scan(r, store.All{}, after)
}

// Naming is the input of PutParty.
type Naming struct {
	Name     string   `cbor:"1,keyasint"`
	Who      Who      `cbor:"2,keyasint"`
	Accounts []string `cbor:"3,keyasint,omitempty"`
}

// PutParty creates or replaces a party, and requests a screening if the data in Who has changed. While screening stops a
// party, the party stays linked to all its accounts, even those that the input leaves out. So a client cannot free an
// account by unlinking it.
var PutParty = fsm.Command[Naming, Party]{
	Name: "book.put_party/1", Since: screening.Since, Rejects: fsm.Rejections{ErrReadOnly, screening.ErrNoList, ErrNoAccount, ErrInvalid},
	Words: fsm.Words{Title: "Details of a party"},
}

func putParty(ctx *fsm.Context, n Naming) (Party, error) {
	name, err := ledgerForScreening(ctx)
	if err != nil {
		return Party{}, err
	}
	before, known := FindParty(ctx, name, n.Name)
	p := Party{Subject: before.Subject, Ledger: name, Name: n.Name, Who: n.Who}
	if !known {
		p.Subject = ctx.NewID("pty")
	}
	if screening.Stops(ctx, p.Subject) {
		p.Accounts = slices.Clone(before.Accounts)
	}
	if err := p.addAccounts(ctx, n.Accounts); err != nil {
		return Party{}, err
	}
	parties.Put(ctx, p)
	if before.Who.Facts != p.Who.Facts {
		screening.Ask(ctx, p.Ref())
	}
	p.replaceHoldings(ctx, before.Accounts)
	updateStopped(ctx, slices.Concat(before.Accounts, p.Accounts))
	return p, nil
}

// ledgerForScreening is like writableLedger, for commands that need a screening list. It returns screening.ErrNoList if
// no list has been imported.
func ledgerForScreening(ctx *fsm.Context) (string, error) {
	name, err := writableLedger(ctx)
	if err == nil && !screening.On(ctx) {
		err = screening.ErrNoList
	}
	return name, err
}

func (p *Party) addAccounts(ctx *fsm.Context, names []string) error {
	for _, name := range names {
		a, err := (&postingContext{ctx: ctx, ledger: p.Ledger}).account(name, "accounts")
		if err != nil {
			return err
		}
		others := PartiesOf(ctx, a.ID)
		if len(others) >= MaxParties && !slices.Contains(others, p.Subject) {
			return invalid("accounts", "must name no account that has 100 parties already")
		}
		if !slices.Contains(p.Accounts, a.ID) {
			p.Accounts = append(p.Accounts, a.ID)
		}
	}
	if len(p.Accounts) > MaxPartyAccounts {
		return invalid("accounts", "must be at most 100, with those that a party keeps while it is not clear")
	}
	return nil
}

// updateStopped sets the flag ledger.Stopped on each account that has a party which is not clear, and removes it from
// the others. It records no account event, because every key with read access would see that event.
func updateStopped(ctx *fsm.Context, accounts []store.ID) {
	for _, id := range accounts {
		ledger.SetStopped(ctx, id, hasStoppedParty(ctx, id))
	}
}

func hasStoppedParty(r store.Reader, account store.ID) bool {
	return slices.ContainsFunc(PartiesOf(r, account), func(party store.ID) bool { return screening.Stops(r, party) })
}
