package payment

import (
	"crypto/sha256"
	"encoding/base32"
	"fmt"
	"regexp"
	"strings"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// Binding is the bank account of a ledger that was created through the ledger API. Such a ledger is a tenant, like each
// payment API, but the client application owns its chart of accounts. This package therefore posts nothing in the ledger
// itself, and fires hooks so that the ledger's domain does.
type Binding struct {
	Tenant  string           `cbor:"1,keyasint"`
	Account settings.Account `cbor:"2,keyasint"`
	// Offset is how many seconds the ledger's zone was ahead of UTC at the last import.
	Offset int64 `cbor:"3,keyasint,omitempty"`
}

// MaxBindings is how many ledgers can have a bank account. The number is limited because every check for alarms reads them
// all.
const MaxBindings = 200

var bindings = store.NewTable("payment.bindings", func(b *Binding) store.Text { return store.Text(b.Tenant) }).Since(3).Popular()

// ErrUnbindable means that the bank account cannot be bound to the ledger. Its detail "reason" says why.
var ErrUnbindable = fsm.Reject(fsm.Conflict, "cannot_bind")

// BindingOf returns the bank account of a ledger.
func BindingOf(r store.Reader, tenant string) (Binding, bool) {
	return bindings.Get(r, store.Text(tenant))
}

// IsBound reports whether a tenant is a ledger with a bank account.
func IsBound(r store.Reader, tenant string) bool { return bindings.Has(r, store.Text(tenant)) }

// BoundLedgers lists the ledgers that have a bank account.
func BoundLedgers(r store.Reader) (tenants []string) {
	for _, b := range bindings.Scan(r, store.All{}, nil) {
		tenants = append(tenants, b.Tenant)
	}
	return tenants
}

// HasUsedBank reports whether a tenant has imported a statement or has had a payout.
func HasUsedBank(r store.Reader, tenant string) bool {
	for range All(r, tenant, Out, nil) {
		return true
	}
	return IntakeOf(r, tenant).Steps > 0
}

// Check returns ErrUnbindable if the binding is not allowed. A ledger cannot use another tenant's bank account or
// MessagePrefix, and at most MaxBindings ledgers can be bound. A ledger also cannot change its bank account after its first
// statement or payout, because the stored lines and the ids of payouts depend on the account number.
func (b *Binding) Check(r store.Reader) error {
	refuse := func(reason string) error { return ErrUnbindable.With(fsm.Text("reason", reason)) }
	before, bound := BindingOf(r, b.Tenant)
	if bound && before.Account.Number != b.Account.Number && HasUsedBank(r, b.Tenant) {
		return refuse("the ledger has statements or payouts of the bank account " + before.Account.Number + ", and can have no other")
	}
	if !bound && len(BoundLedgers(r)) >= MaxBindings {
		return refuse(fmt.Sprintf("at most %d ledgers can have a bank account", MaxBindings))
	}
	for _, other := range BankTenants(r) {
		theirs, _ := BankOf(r, other) // BankTenants lists only tenants with a bank account.
		switch {
		case other == b.Tenant:
		case theirs.Number == b.Account.Number:
			return refuse("the bank account is that of " + other)
		case MessagePrefix(other) == MessagePrefix(b.Tenant):
			return refuse("the ledger's files would have the ids of those of " + other)
		}
	}
	return nil
}

// Save stores a binding that Check has passed.
func (b *Binding) Save(ctx *fsm.Context) { bindings.Put(ctx, *b) }

// followZone stores the time zone offset of an import step in the ledger's binding. It does nothing for other tenants.
func (c *Step) followZone(ctx *fsm.Context) {
	b, bound := BindingOf(ctx, c.Tenant)
	if bound && b.Offset != c.Offset {
		b.Offset = c.Offset
		b.Save(ctx)
	}
}

var (
	shortName  = regexp.MustCompile(`^[a-z0-9]{1,7}$`)
	notInNames = regexp.MustCompile(`[^A-Z0-9]`)
)

// MessagePrefix returns the prefix, of at most eight characters, of the MsgId of a tenant's batches. If a ledger's name is
// too long or has other characters than lower-case letters and digits, the prefix ends in a hash of the name. The prefix
// depends only on the name, so it is the same after any restore.
func MessagePrefix(tenant string) string {
	if prefix := platformOf(tenant).messagePrefix; prefix != "" {
		return prefix
	}
	capitals := strings.ToUpper(tenant)
	if shortName.MatchString(tenant) {
		return capitals
	}
	sum := sha256.Sum256([]byte(tenant))
	return fmt.Sprintf("%.3s%s", notInNames.ReplaceAllString(capitals, ""), base32.StdEncoding.EncodeToString(sum[:]))[:8]
}

// CheckSettings rejects changes of settings that would give a payment API the bank account of a ledger. The texts of the
// changes must be in canonical form.
func CheckSettings(r store.Reader, changes []settings.Change) error {
	for _, change := range changes {
		account, err := settings.ParseAccount(change.Text)
		if err != nil {
			continue
		}
		for _, b := range bindings.Scan(r, store.All{}, nil) {
			if b.Account.Number == account.Number {
				return settings.ErrInvalid.With(fsm.Text("name", change.Name), fsm.Text("reason", "names the bank account of the ledger "+b.Tenant))
			}
		}
	}
	return nil
}
