package fsm

import (
	"cmp"
	"reflect"

	"coffer/store"
)

// Words are the texts that people read about a command: in the console's list of recent commands, in the audit log,
// and on an approval request. They are part of the command's declaration, and never enter the state.
type Words struct {
	// Title names the command in the list of recent commands. Leave it out if the command's own verb reads well,
	// as "Cancel payout" does, or if RequestTitle will do.
	Title string

	// Act is the command's sentence in the audit log. It follows "asked to", and so begins with a verb.
	// Braces hold fields of the input, as package auditlog describes. Only commands of staff and operators need one.
	Act string
	// Noun names the approval request in the audit log, after the possessive name of the person who asked. Set it where it
	// reads better than the default, which is "request to" followed by Act.
	Noun string
	// Group is the group by which the audit log can be filtered, such as "money". A command with an Act needs one.
	Group string

	// RequestTitle is the heading of an approval request, such as "Dismissal of a bank file".
	// A command has one if and only if it can be approved with a preview of its effects.
	RequestTitle string
	// Button is the label of the button that carries the command out. It begins with a verb, and "{sum}" stands for the amount.
	Button string
	// Done is the confirmation on the next page. Set it if the past tense of Button would claim more than has happened.
	Done string
	// Warning says in whole sentences what happens later, because the preview shows only the immediate effects.
	Warning string
	// Grave is true if the command does harm that cannot be undone.
	Grave bool

	// Variants holds alternative texts for particular inputs. A text that a variant leaves empty falls back to the usual
	// one.
	Variants map[string]Words
	// VariantField names the field of the input whose value is the key of Variants in the audit log.
	VariantField string
	// Variant computes the key of Variants from the whole input. Wherever that input is known, it overrides VariantField.
	Variant *VariantKey
}

// VariantKey computes the key of Words.Variants from a command's input. VariantOf makes one.
type VariantKey struct {
	input   reflect.Type
	compute func(payload []byte) string
}

// VariantOf makes a VariantKey from a function of the command's input.
func VariantOf[In any](key func(In) string) *VariantKey {
	compute := func(payload []byte) string { return key(decodeOrZero[In](payload)) }
	return &VariantKey{input: reflect.TypeFor[In](), compute: compute}
}

// ForInput returns the words that fit an encoded input. An input that cannot be decoded counts as the zero input.
func (w Words) ForInput(payload []byte) Words {
	if w.Variant == nil {
		return w
	}
	return w.ForKey(w.Variant.compute(payload))
}

// ForKey returns the words of one variant. For a key that Variants lacks, these are the command's usual words.
func (w Words) ForKey(key string) Words {
	own := w.Variants[key]
	return Words{
		Title:        cmp.Or(own.Title, w.Title),
		Act:          cmp.Or(own.Act, w.Act),
		Noun:         cmp.Or(own.Noun, w.Noun),
		Group:        cmp.Or(own.Group, w.Group),
		RequestTitle: cmp.Or(own.RequestTitle, w.RequestTitle),
		Button:       cmp.Or(own.Button, w.Button),
		Done:         cmp.Or(own.Done, w.Done),
		Warning:      cmp.Or(own.Warning, w.Warning),
		Grave:        own.Grave || w.Grave,
	}
}

// Words returns the texts that the command declares.
func (h Handler) Words() Words {
	if h.words == nil {
		return Words{}
	}
	return *h.words
}

// decodeOrZero returns the zero input for a payload that cannot be decoded, because refused requests are shown too.
func decodeOrZero[In any](payload []byte) In {
	var in, zero In
	if store.Decode(payload, &in) != nil {
		return zero
	}
	return in
}
