package wire

import (
	"encoding/json/jsontext"

	"coffer/fsm"
)

// Members is a JSON object of details, in their order.
type Members []fsm.Detail

// MarshalJSONTo writes the object.
func (m Members) MarshalJSONTo(e *jsontext.Encoder) error {
	if err := e.WriteToken(jsontext.BeginObject); err != nil {
		return err
	}
	for _, d := range m {
		value := jsontext.Int(d.Number)
		if d.IsText {
			value = jsontext.String(d.Text)
		}
		if err := e.WriteToken(jsontext.String(d.Name)); err != nil {
			return err
		}
		if err := e.WriteToken(value); err != nil {
			return err
		}
	}
	return e.WriteToken(jsontext.EndObject)
}

// Given is a text, or null for none.
func Given[T ~string](text T) *T {
	if text == "" {
		return nil
	}
	return &text
}
