package bank

import (
	"bytes"
	"crypto/ed25519"

	"coffer/fsm/audit/checkpoint"
	"coffer/ledgerchain"
	"coffer/store"
)

func auditKey(seed byte) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{seed}, ed25519.SeedSize))
}

// AuditKeys are the public keys of a node; each seed gives others.
func AuditKeys(seed byte) checkpoint.Keys {
	return checkpoint.Keys{Log: [32]byte(auditKey(seed)[32:]), Snapshot: [32]byte(auditKey(^seed)[32:])}
}

// Checkpoint signs the present tree with the keys of a seed. More leaves make it another tree.
func (b *Bank) Checkpoint(seed byte, more ...ledgerchain.Hash) (p checkpoint.Publication) {
	b.Helper()
	b.Read(func(v *store.View) {
		state, err := ledgerchain.StateOf(v)
		b.Equal(err, nil)
		for _, leaf := range more {
			state.Tree.Append(leaf)
		}
		origin, _ := ledgerchain.LedgerID(v)
		if signer, ok := checkpoint.InForce(v); ok {
			origin = signer.Origin()
		}
		key, err := ledgerchain.NewSigner(origin, auditKey(seed))
		b.Equal(err, nil)
		note, err := ledgerchain.Checkpoint{Origin: origin, Size: state.Tree.Size(), Root: state.Tree.Root()}.Sign(key)
		b.Equal(err, nil)
		p = checkpoint.Publication{Note: note, Tree: state.Tree.AppendBytes(nil), Keys: AuditKeys(seed)}
	})
	return p
}

// Cosignature is what the witness of a name answers to a checkpoint.
func (b *Bank) Cosignature(name string, p checkpoint.Publication) checkpoint.Cosignature {
	b.Helper()
	text, line, _ := bytes.Cut(p.Note, []byte("\n\n"))
	c, err := ledgerchain.ParseCheckpoint(string(text) + "\n")
	b.Equal(err, nil)
	key := auditKey('w')
	witness, err := ledgerchain.NewCosigner(name, key)
	b.Equal(err, nil)
	note, err := c.Sign(witness.At(1_790_000_000))
	b.Equal(err, nil)
	return checkpoint.Cosignature{Note: append(note, line...), Key: ledgerchain.CosignatureVerifierKey(name, ed25519.PublicKey(key[32:]))}
}
