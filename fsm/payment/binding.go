package payment

import (
	"crypto/sha256"
	"encoding/base32"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// Binding is a bank account of a ledger that was created through the ledger API. Such a bank account is a tenant, like each
// payment API, but the client application owns the ledger's chart of accounts. This package therefore posts nothing in the
// ledger itself, and fires hooks so that the ledger's domain does.
type Binding struct {
	Tenant  string           `cbor:"1,keyasint"`
	Account settings.Account `cbor:"2,keyasint"`
	// Offset is how many seconds the ledger's zone was ahead of UTC at the last import.
	Offset int64 `cbor:"3,keyasint,omitempty"`
	// Further is set in the binding of MainAccount. It names the ledger's other bank accounts, the oldest first.
	Further []string `cbor:"4,keyasint,omitempty" since:"6"`
	// RetiredAt is set once no more payouts may leave from the bank account.
	RetiredAt store.Time `cbor:"5,keyasint,omitempty" since:"6"`
}

// MaxBindings is how many bank accounts all ledgers together can have. The number is limited because every check for alarms
// reads them all.
const MaxBindings = 200

var bindings = store.NewTable("payment.bindings", func(b *Binding) store.Text { return store.Text(b.Tenant) }).Since(3).Popular()

// ErrUnbindable means that the bank account cannot be bound to the ledger. Its detail "reason" says why.
var ErrUnbindable = fsm.Reject(fsm.Conflict, "cannot_bind")

// BindingOf returns the bank account of a tenant that belongs to a ledger.
func BindingOf(r store.Reader, tenant string) (Binding, bool) {
	return bindings.Get(r, store.Text(tenant))
}

// IsBound reports whether a tenant is a bank account of a ledger.
func IsBound(r store.Reader, tenant string) bool { return bindings.Has(r, store.Text(tenant)) }

// IsRetired reports whether a tenant is a ledger's bank account from which no more payouts may leave.
func IsRetired(r store.Reader, tenant string) bool {
	b, _ := BindingOf(r, tenant)
	return b.RetiredAt != 0
}

// BoundLedgers lists the ledgers that have a bank account.
func BoundLedgers(r store.Reader) (ledgers []string) {
	for _, b := range bindings.Scan(r, store.All{}, nil) {
		if b.Tenant == LedgerOf(b.Tenant) {
			ledgers = append(ledgers, b.Tenant)
		}
	}
	return ledgers
}

// BoundTenants lists the tenants of all bank accounts of all ledgers. Those of one ledger follow each other.
func BoundTenants(r store.Reader) (tenants []string) {
	for _, ledger := range BoundLedgers(r) {
		tenants = append(tenants, TenantsOf(r, ledger)...)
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

// Check returns ErrUnbindable if the binding is not allowed. A tenant cannot use another tenant's bank account or
// MessagePrefix, and at most MaxBindings bank accounts can be bound.
func (b *Binding) Check(r store.Reader) error {
	refuse := func(reason string) error { return ErrUnbindable.With(fsm.Text("reason", reason)) }
	before, bound := BindingOf(r, b.Tenant)
	if bound && before.Account.Number != b.Account.Number && isNumberFixed(r, b.Tenant) {
		return refuse("the ledger has statements or payouts of the bank account " + before.Account.Number + ", and can have no other")
	}
	if !bound && len(BoundTenants(r)) >= MaxBindings {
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

// isNumberFixed reports whether a bank account can no longer change its number. Its stored lines depend on that number, and
// the ids of all of a ledger's payouts depend on the number of MainAccount.
func isNumberFixed(r store.Reader, tenant string) bool {
	return slices.ContainsFunc(TenantsOf(r, tenant), func(dependent string) bool { return HasUsedBank(r, dependent) })
}

// Save stores a binding that Check has passed. A further bank account needs the binding of its ledger's MainAccount.
func (b *Binding) Save(ctx *fsm.Context) {
	if name := furtherNameOf(b.Tenant); name != "" && !IsBound(ctx, b.Tenant) {
		inheritResumption(ctx, b.Tenant)
		main, _ := BindingOf(ctx, LedgerOf(b.Tenant))
		main.Further = append(slices.Clip(main.Further), name)
		bindings.Put(ctx, main)
	}
	bindings.Put(ctx, *b)
}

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
				return settings.ErrInvalid.With(fsm.Text("name", change.Name), fsm.Text("reason", "names the bank account of the ledger "+LedgerOf(b.Tenant)))
			}
		}
	}
	return nil
}
