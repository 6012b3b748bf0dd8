package client

import "encoding/json"

// Pairs is the metadata of a payout. It is not a map, so that payouts can be compared with ==. The zero value has no pairs.
type Pairs struct {
	encoded string // a JSON object with its names in order, or empty
}

// PairsOf returns the pairs of a map.
func PairsOf(pairs map[string]string) Pairs {
	if len(pairs) == 0 {
		return Pairs{}
	}
	encoded, _ := json.Marshal(pairs) // A map of strings can always be encoded.
	return Pairs{string(encoded)}
}

// Map returns the pairs in a new map.
func (p Pairs) Map() map[string]string {
	pairs := map[string]string{}
	_ = json.Unmarshal([]byte(p.encoded), &pairs) // This fails only for the zero value, which has no pairs.
	return pairs
}

// MarshalJSON implements json.Marshaler.
func (p Pairs) MarshalJSON() ([]byte, error) { return json.Marshal(p.Map()) }

// UnmarshalJSON implements json.Unmarshaler.
func (p *Pairs) UnmarshalJSON(text []byte) error {
	var pairs map[string]string
	err := json.Unmarshal(text, &pairs)
	*p = PairsOf(pairs)
	return err
}
