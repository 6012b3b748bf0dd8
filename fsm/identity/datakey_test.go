package identity_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/store"
)

// keyRefusals are the ways in which commands on data keys are refused.
func keyRefusals() []bank.Refusal {
	return []bank.Refusal{
		bank.On("identity.use_key_version/1", "not_permitted", func(b *bank.Bank) error {
			return bank.Submit(b, identity.UseKeyVersion, identity.NewVersion{Fingerprint: "a"})
		}),
		bank.On("identity.use_key_version/1", "data_key_in_use", func(b *bank.Bank) error {
			b.As(operator)
			fsmtest.Must(b.Machine, identity.UseKeyVersion, identity.NewVersion{Fingerprint: "a"})
			return bank.Submit(b, identity.UseKeyVersion, identity.NewVersion{Fingerprint: "a"})
		}),
		bank.On("identity.rewrap_data_keys/1", "not_permitted", func(b *bank.Bank) error {
			b.As(operator)
			return bank.Submit(b, identity.RewrapDataKeys, identity.Rewrapped{})
		}),
		bank.On("identity.destroy_data_keys/1", "not_permitted", func(b *bank.Bank) error {
			b.As(operator)
			return bank.Submit(b, identity.DestroyDataKeys, identity.Due{})
		}),
	}
}

// newVault is a bank whose appliance has a data key.
func newVault(t *testing.T) *bank.Bank {
	b := newBank(t)
	b.AsNode(func() {
		fsmtest.Must(b.Machine, identity.UseKeyVersion, identity.NewVersion{Fingerprint: "first", Own: wrapped("own", 1)})
	})
	return b
}

func wrapped(id store.ID, version uint32) identity.WrappedKey {
	return identity.WrappedKey{ID: id, Version: version, Wrapped: []byte{byte(version)}}
}

// join registers somebody with a data key and acts as them.
func join(b *bank.Bank, name string) {
	b.As(fsm.Actor{Tenant: identity.AEVION})
	in := fsmtest.Must(b.Machine, identity.RegisterUser, identity.Register{Email: name, Hash: "h", Key: wrapped(store.ID(name), 1)})
	b.As(fsm.Actor{Kind: fsm.User, Tenant: identity.AEVION, ID: string(in.User.ID), Session: string(in.Session)})
}

func dataKey(b *bank.Bank, id store.ID) (k identity.DataKey, there bool) {
	b.Read(func(v *store.View) { k, there = identity.FindDataKey(v, id) })
	return k, there
}

func TestADataKeyEndsWithItsOwner(t *testing.T) {
	b := newVault(t)
	join(b, "ann")
	fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{Person: "ann"})
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	if _, there := dataKey(b, "ann"); there {
		t.Error("the key of somebody who was never verified is kept")
	}
}

func TestTheDataOfTheVerifiedIsKeptForAuditors(t *testing.T) {
	b := newVault(t)
	b.Set("COFFER_RETENTION", "2d")
	b.Set("QPAYNET_KYC_AUTO_VERIFY", "1")
	join(b, "ann")
	fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{Person: "ann"})
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	locked, there := dataKey(b, "ann")
	b.Equal([]any{there, locked.LockedAt > 0, locked.DestroyAt}, []any{true, true, locked.LockedAt.Add(2 * store.Day)})

	destroy := func() {
		b.AsNode(func() {
			fsmtest.Must(b.Machine, identity.DestroyDataKeys, identity.Due{Keys: []store.ID{"ann", "own", "nobody"}})
		})
	}
	destroy()
	if _, there := dataKey(b, "ann"); !there {
		t.Fatal("it is destroyed before its time")
	}
	b.Clock = b.Clock.Add(2 * store.Day)
	destroy()
	_, anns := dataKey(b, "ann")
	_, own := dataKey(b, "own")
	b.Equal([]bool{anns, own}, []bool{false, true})
}

// The leader wraps all data keys anew; what an old leader sends late changes nothing.
func TestAVersionTakesThePlaceOfAnother(t *testing.T) {
	b := newVault(t)
	join(b, "ann")
	b.As(operator)
	next := fsmtest.Must(b.Machine, identity.UseKeyVersion, identity.NewVersion{Fingerprint: "second"})
	b.Equal([]any{next.Number, next.Wraps}, []any{uint32(2), int64(0)})
	b.AsNode(func() {
		fsmtest.Must(b.Machine, identity.RewrapDataKeys, identity.Rewrapped{Keys: []identity.WrappedKey{wrapped("ann", 2), wrapped("nobody", 2)}})
		fsmtest.Must(b.Machine, identity.RewrapDataKeys, identity.Rewrapped{Keys: []identity.WrappedKey{wrapped("ann", 1)}})
	})
	k, _ := dataKey(b, "ann")
	b.Equal([]any{k.Version, k.Wrapped}, []any{uint32(2), []byte{2}})
	b.Read(func(v *store.View) {
		var wraps []int64
		for _, version := range identity.KeyVersions(v) {
			wraps = append(wraps, version.Wraps)
		}
		b.Equal(wraps, []int64{1, 1})
	})
}
