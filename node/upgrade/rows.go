package upgrade

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/store"
)

// The types of this file describe released bytes. They never change.
//
// Those that begin with "old" are rows of 8e3049b. The others are rows that their domain
// does not export: as version 1 has them, and 8e3049b too where no old type is named.
// Rows that have only gained members are read with the types of their domains.

type oldUser struct {
	ID         store.ID   `cbor:"1,keyasint"`
	Email      string     `cbor:"2,keyasint,omitempty"` // in lower case; empty once deleted
	Name       string     `cbor:"3,keyasint,omitempty"`
	Role       string     `cbor:"4,keyasint"` // always USER: settings name the administrators
	CreatedAt  store.Time `cbor:"5,keyasint"`
	VerifiedAt store.Time `cbor:"6,keyasint,omitempty"`
	DeletedAt  store.Time `cbor:"7,keyasint,omitempty"`
}

type oldCredential struct {
	Surface   string     `cbor:"1,keyasint"` // always aevion
	User      store.ID   `cbor:"2,keyasint"`
	Hash      string     `cbor:"3,keyasint"`
	Version   uint64     `cbor:"4,keyasint"`
	ChangedAt store.Time `cbor:"5,keyasint"`
}

type oldSession struct {
	ID         store.ID   `cbor:"1,keyasint"`
	User       store.ID   `cbor:"2,keyasint"`
	Surface    string     `cbor:"3,keyasint"`
	CreatedAt  store.Time `cbor:"4,keyasint"`
	LastActive store.Time `cbor:"5,keyasint"`
	IP         string     `cbor:"6,keyasint,omitempty"`
	Agent      string     `cbor:"7,keyasint,omitempty"`
	RevokedAt  store.Time `cbor:"8,keyasint,omitempty"`
}

type oldAuditRow struct {
	ID      store.ID       `cbor:"1,keyasint"`
	Trail   identity.Trail `cbor:"2,keyasint"`
	User    store.ID       `cbor:"3,keyasint,omitempty"`
	Actor   store.ID       `cbor:"4,keyasint,omitempty"`
	Action  string         `cbor:"5,keyasint"`
	Details []fsm.Detail   `cbor:"6,keyasint,omitempty"`
	IP      string         `cbor:"7,keyasint,omitempty"`
	Agent   string         `cbor:"8,keyasint,omitempty"`
	At      store.Time     `cbor:"9,keyasint"`
	Before  uint64         `cbor:"10,keyasint,omitempty"`
}

type oldKYC struct {
	User        store.ID      `cbor:"1,keyasint"`
	Status      kyc.Status    `cbor:"2,keyasint"`
	FullName    string        `cbor:"3,keyasint,omitempty"`
	IIN         string        `cbor:"4,keyasint,omitempty"`
	Address     string        `cbor:"5,keyasint,omitempty"`
	Documents   []oldDocument `cbor:"6,keyasint,omitempty"`
	SubmittedAt store.Time    `cbor:"7,keyasint,omitempty"`
	VerifiedAt  store.Time    `cbor:"8,keyasint,omitempty"`
	RejectedAt  store.Time    `cbor:"9,keyasint,omitempty"`
	Reason      string        `cbor:"10,keyasint,omitempty"`
}

type oldDocument struct {
	Type      string `cbor:"1,keyasint"`
	Reference string `cbor:"2,keyasint"`
}

type oldWallet struct {
	ID           store.ID   `cbor:"1,keyasint"`
	Owner        store.ID   `cbor:"2,keyasint"`
	Currency     string     `cbor:"3,keyasint"`
	Name         string     `cbor:"4,keyasint"`
	Status       string     `cbor:"5,keyasint"`
	Primary      bool       `cbor:"6,keyasint,omitempty"`
	DenyCharges  bool       `cbor:"7,keyasint,omitempty"`
	Merchant     bool       `cbor:"8,keyasint,omitempty"`
	Metadata     string     `cbor:"9,keyasint,omitempty"`
	CreatedAt    store.Time `cbor:"10,keyasint"`
	FrozenReason string     `cbor:"11,keyasint,omitempty"`
}

// oldPaid is the result of a deposit or a withdrawal.
type oldPaid struct {
	Transaction string        `cbor:"1,keyasint"`
	Amount      ledger.Amount `cbor:"2,keyasint"`
	Fee         ledger.Amount `cbor:"3,keyasint,omitempty"`
	Balance     ledger.Amount `cbor:"4,keyasint"`
	Currency    string        `cbor:"5,keyasint"`
	Entry       string        `cbor:"6,keyasint"`
	At          store.Time    `cbor:"7,keyasint"`
	Repeated    bool          `cbor:"8,keyasint,omitempty"`
}

type census struct {
	Active   int64  `cbor:"1,keyasint"`
	Tenant   string `cbor:"2,keyasint"`
	Verified int64  `cbor:"3,keyasint,omitempty"`
}

type trailEnd struct {
	Trail identity.Trail `cbor:"1,keyasint"`
	User  store.ID       `cbor:"2,keyasint"`
	Last  uint64         `cbor:"3,keyasint"`
	Count uint64         `cbor:"4,keyasint"`
}

type kycStatus struct {
	User   store.ID   `cbor:"1,keyasint"`
	Tenant string     `cbor:"2,keyasint"`
	Case   store.ID   `cbor:"3,keyasint"`
	Status kyc.Status `cbor:"4,keyasint"`
}

type settingValue struct {
	Name  string     `cbor:"1,keyasint"`
	Text  string     `cbor:"2,keyasint"`
	By    string     `cbor:"3,keyasint"`
	At    store.Time `cbor:"4,keyasint"`
	Shown string     `cbor:"5,keyasint,omitempty"`
}

type paymentRef struct {
	Kind      string        `cbor:"1,keyasint"`
	Wallet    store.ID      `cbor:"2,keyasint"`
	Reference string        `cbor:"3,keyasint"`
	Amount    ledger.Amount `cbor:"4,keyasint"`
	To        store.ID      `cbor:"5,keyasint"` // 8e3049b has it for transfers only
	Email     string        `cbor:"6,keyasint,omitempty"`
	Result    []byte        `cbor:"7,keyasint"`
}

type request struct {
	ID       fsm.RequestID `cbor:"1,keyasint"`
	BodyHash [32]byte      `cbor:"2,keyasint"`
	At       store.Time    `cbor:"3,keyasint"`
	Outcome  fsm.Outcome   `cbor:"4,keyasint"`
}

type lanePosition struct {
	Lane outbox.Lane     `cbor:"1,keyasint,omitempty"`
	Told outbox.Position `cbor:"2,keyasint"`
}
