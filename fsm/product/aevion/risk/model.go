package risk

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"

	"coffer/store"
)

// The shape and the limits of a model.
const (
	Depth    = 3
	Splits   = 1<<Depth - 1
	Nodes    = 2*Splits + 1
	MaxTrees = 256
	// MaxValue bounds the base and every node. Values are log-odds in 256ths.
	MaxValue = 1 << 16
	// Million is the whole of which a model states its shares.
	Million = 1_000_000
)

// From these scores on, a charge is flagged or declined.
const (
	FlaggedFrom  = 70
	DeclinedFrom = 80
	MaxScore     = 100
)

// Tree is a complete binary tree. The children of node i are 2i+1 and 2i+2. A charge goes to the second one if its
// input is above the threshold. Only a leaf's value enters the sum; the other values say how much each split has added.
type Tree struct {
	Inputs     []Input `cbor:"1,keyasint" json:"inputs" validate:"max=7"`
	Thresholds []int64 `cbor:"2,keyasint" json:"thresholds" validate:"max=7"`
	Values     []int64 `cbor:"3,keyasint" json:"values" validate:"max=15"`
}

// Model scores the charges in one currency. Its JSON is the file that coffer risk train writes.
type Model struct {
	ID       string `cbor:"1,keyasint" json:"id"` // see Checksum
	Currency string `cbor:"2,keyasint" json:"currency"`
	From     string `cbor:"3,keyasint" json:"from"`  // the first day of its training
	Until    string `cbor:"4,keyasint" json:"until"` // the day after the last one
	// Declines is how many of a million charges of its training the model would have declined, fraud included.
	Declines int64 `cbor:"5,keyasint" json:"declinesPerMillion"`
	Base     int64 `cbor:"6,keyasint" json:"base"`
	// Scale has the lowest sum of each score from 1 to MaxScore.
	Scale []int64 `cbor:"7,keyasint" json:"scale" validate:"max=100"`
	Trees []Tree  `cbor:"8,keyasint" json:"trees" validate:"max=256"`
}

// Checksum returns the id that belongs to the model's content.
func (m Model) Checksum() string {
	m.ID = ""
	sum := sha256.Sum256(store.Encode(&m))
	return "mdl_" + hex.EncodeToString(sum[:6])
}

// Check says what is wrong with a model. One that passes can score any inputs.
func (m *Model) Check() error {
	const maxText = 16
	switch {
	case len(m.Trees) == 0 || len(m.Trees) > MaxTrees:
		return fmt.Errorf("it has %d trees, and may have 1 to %d", len(m.Trees), MaxTrees)
	case m.Currency == "" || max(len(m.Currency), len(m.From), len(m.Until)) > maxText:
		return errors.New("it lacks its currency, or that or a date is too long")
	case len(m.Scale) != MaxScore || !slices.IsSorted(m.Scale):
		return fmt.Errorf("its scale must have %d sums in rising order", MaxScore)
	case isOutOfRange(m.Base):
		return fmt.Errorf("its base is beyond ±%d", MaxValue)
	case m.Declines < 0 || m.Declines > Million:
		return errors.New("its declines are no share of a million")
	}
	for i := range m.Trees {
		err := m.Trees[i].check()
		if err != nil {
			return fmt.Errorf("tree %d %w", i+1, err)
		}
	}
	if m.ID != m.Checksum() {
		return errors.New("its content does not fit its id, so it was changed after training")
	}
	return nil
}

func (t *Tree) check() error {
	isUnknown := func(in Input) bool { return in < 0 || in >= InputCount }
	switch {
	case len(t.Inputs) != Splits || len(t.Thresholds) != Splits || len(t.Values) != Nodes:
		return fmt.Errorf("must have %d inputs, %d thresholds and %d values", Splits, Splits, Nodes)
	case slices.ContainsFunc(t.Inputs, isUnknown):
		return errors.New("asks for an input that this release does not know")
	case slices.ContainsFunc(t.Values, isOutOfRange):
		return fmt.Errorf("has a value beyond ±%d", MaxValue)
	}
	return nil
}

func isOutOfRange(value int64) bool { return value < -MaxValue || value > MaxValue }
