package store

import (
	"bytes"
	"fmt"
	"reflect"
	"sync"

	"github.com/fxamacker/cbor/v2"
)

// MaxNesting bounds the depth of everything that is decoded.
const MaxNesting = 16

// EnvelopeNesting is how deep a value may lie in another that carries it raw.
const EnvelopeNesting = 2

// MaxElements bounds arrays and maps of everything that is decoded.
const MaxElements = 65536

var (
	encoder   = newEncoder()
	decoder   = newDecoder(MaxNesting)
	enveloped = newDecoder(MaxNesting - EnvelopeNesting)
)

// newEncoder follows the core deterministic encoding of RFC 8949 section 4.2.
func newEncoder() cbor.EncMode {
	options := cbor.CoreDetEncOptions()
	options.TagsMd = cbor.TagsForbidden
	options.NilContainers = cbor.NilContainerAsEmpty
	mode, err := options.EncMode()
	if err != nil {
		panic(err)
	}
	return mode
}

func newDecoder(nesting int) cbor.DecMode {
	mode, err := cbor.DecOptions{
		DupMapKey:         cbor.DupMapKeyEnforcedAPF,
		IndefLength:       cbor.IndefLengthForbidden,
		TagsMd:            cbor.TagsForbidden,
		ExtraReturnErrors: cbor.ExtraDecErrorUnknownField,
		UTF8:              cbor.UTF8RejectInvalid,
		MaxNestedLevels:   nesting,
		MaxArrayElements:  MaxElements,
		MaxMapPairs:       MaxElements,
		IntDec:            cbor.IntDecConvertSignedOrFail,
	}.DecMode()
	if err != nil {
		panic(err)
	}
	return mode
}

// scratch buffers for Encode, so that each value costs one allocation.
var scratch = sync.Pool{New: func() any { return new([]byte) }}

// keptScratch bounds what a scratch buffer keeps from a large value.
const keptScratch = 2 << 20

// Encode returns the canonical CBOR of value (RFC 8949 section 4.2).
// A type that cannot be encoded is a programming error and panics.
func Encode(value any) []byte {
	buffer := scratch.Get().(*[]byte)
	*buffer = appendEncoded((*buffer)[:0], value)
	encoded := bytes.Clone(*buffer)
	if cap(*buffer) <= keptScratch {
		scratch.Put(buffer)
	}
	return encoded
}

// appendEncoded appends the canonical CBOR of what value points to.
func appendEncoded(dst []byte, value any) []byte {
	if at := reflect.ValueOf(value); at.Kind() == reflect.Pointer && !at.IsNil() {
		if p := planOf(at.Type()); p != nil {
			return p.append(dst, at.UnsafePointer())
		}
	}
	return appendByLibrary(dst, value)
}

func appendByLibrary(dst []byte, value any) []byte {
	encoded, err := encoder.Marshal(value)
	if err != nil {
		panic(fmt.Errorf("store: encode %T: %w", value, err))
	}
	return append(dst, encoded...)
}

// Raw is an encoded value inside another. A decoded one shares the memory it was
// decoded from, which must not change any more; so no row of a table may have it.
type Raw []byte

// MarshalCBOR returns the value itself, or null without one.
func (r Raw) MarshalCBOR() ([]byte, error) {
	if len(r) == 0 {
		return encodedNull, nil
	}
	return r, nil
}

// UnmarshalCBOR keeps the value without copying it.
func (r *Raw) UnmarshalCBOR(data []byte) error {
	*r = data[:len(data):len(data)]
	return nil
}

var encodedNull = []byte{0xf6}

// WellFormed tells why data is not exactly one value that Decode could read, even
// inside of others that are EnvelopeNesting deep. Texts are not looked at.
func WellFormed(data []byte) error {
	if rest, ok := skip(data, 1, EnvelopeNesting); ok && len(rest) == 0 {
		return nil
	}
	if err := enveloped.Wellformed(data); err != nil {
		return fmt.Errorf("encoded value: %w", err)
	}
	return nil
}

// maxShared is the size up to which the texts of a value share one allocation.
// Each of them keeps all of it alive.
const maxShared = 512

// Decode reads exactly one value to where value points, a zero value. Unknown
// fields, duplicate keys, tags, indefinite lengths, other types and trailing
// bytes are errors. A value in a longer form than Encode's is read: what must be
// canonical is never encoded again to be compared, its bytes are kept.
func Decode(data []byte, value any) error {
	to := reflect.ValueOf(value)
	if p := planOf(to.Type()); p != nil {
		own := p.texts > 1 && len(data) <= maxShared
		if own {
			data = bytes.Clone(data)
		}
		if rest, ok := p.read(data, to.UnsafePointer(), 0, own); ok && len(rest) == 0 {
			return nil
		}
	}
	return decodeByLibrary(data, to.Elem())
}

// decodeBorrowed is Decode for a value that is dropped before the data changes, so that its texts need no copy.
func decodeBorrowed(data []byte, value any) error {
	to := reflect.ValueOf(value)
	if p := planOf(to.Type()); p != nil {
		if rest, ok := p.read(data, to.UnsafePointer(), 0, true); ok && len(rest) == 0 {
			return nil
		}
	}
	return decodeByLibrary(data, to.Elem())
}

// decodeByLibrary reads what is not as Encode writes it, or says why it cannot be.
func decodeByLibrary(data []byte, to reflect.Value) error {
	value := reflect.New(to.Type())
	err := decoder.Unmarshal(data, value.Interface())
	to.Set(value.Elem())
	if err != nil {
		return fmt.Errorf("decode %s: %w", value.Type(), err)
	}
	return nil
}
