package issuing

import "coffer/store"

// Plastic is the way of a physical card to its holder.
type Plastic struct {
	Address       string     `cbor:"1,keyasint,omitempty"` // encrypted
	Manufacturing Progress   `cbor:"2,keyasint"`
	Delivery      Progress   `cbor:"3,keyasint"`
	Conversion    Conversion `cbor:"4,keyasint,omitempty"`
	Remarks       string     `cbor:"5,keyasint,omitempty"` // the latest, encrypted
}

// Progress is how far manufacturing or delivery has come. It is zero before production.
type Progress struct {
	Stage     Stage      `cbor:"1,keyasint,omitempty"`
	Estimate  store.Time `cbor:"2,keyasint,omitempty"`
	UpdatedAt store.Time `cbor:"3,keyasint,omitempty"`
}

// Stage is a step of manufacturing or delivery.
type Stage string

// The stages.
const (
	Waiting      Stage = "PENDING"
	Making       Stage = "IN_PROGRESS"
	Manufactured Stage = "MANUFACTURED"
	Dispatched   Stage = "DISPATCHED"
	InTransit    Stage = "IN_TRANSIT"
	Delivered    Stage = "DELIVERED"
	Returned     Stage = "RETURNED"
	Failed       Stage = "FAILED"
)
