package checkpoint

import (
	"coffer/ledgerchain"
	"coffer/store"
)

// OldSize is the size that the witness of a key has cosigned last under the checkpoint's
// origin, as far as this state has heard.
func (s *Signed) OldSize(r store.Reader, key string) uint64 {
	if w, _ := WitnessOf(r, key); w.Checkpoint.Origin == s.Origin {
		return w.Checkpoint.Size
	}
	return 0
}

// Request is the add-checkpoint request to a witness that has cosigned an old size last.
func (s *Signed) Request(tiles ledgerchain.TileReader, old uint64) ([]byte, error) {
	proof, err := ledgerchain.ConsistencyProof(tiles, old, s.Size)
	if err != nil {
		return nil, err
	}
	request := ledgerchain.AddCheckpoint{OldSize: old, Proof: proof, Checkpoint: s.Note}
	return request.Append(nil), nil
}

// Lag is what a witness has still to cosign.
type Lag struct {
	Entries uint64
	Since   store.Time // of the oldest checkpoint that holds one of them
}

// LagOf tells whether the witness of a key is behind the latest checkpoint, and how far.
func LagOf(r store.Reader, key string) (lag Lag, behind bool) {
	latest, _ := Latest(r)
	w, _ := WitnessOf(r, key)
	if w.Checkpoint.Size == latest.Size && w.Checkpoint.Signer == latest.Signer {
		return Lag{}, false
	}
	lag = Lag{Entries: latest.Size - w.Checkpoint.Size, Since: latest.At}
	for _, s := range notes.Scan(r, store.All{}, store.CursorBefore(store.Uint64(w.Checkpoint.Size))) {
		if s.Size > w.Checkpoint.Size {
			lag.Since = s.At
			break
		}
	}
	return lag, true
}
