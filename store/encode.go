package store

import (
	"encoding"
	"encoding/binary"
	"fmt"
	"reflect"
	"slices"
	"unsafe"

	"github.com/fxamacker/cbor/v2"
)

// The first byte of a value says its type, and with it a number: the value
// itself, or how much follows.
const (
	headUnsigned = 0x00
	headNegative = 0x20
	headBytes    = 0x40
	headText     = 0x60
	headList     = 0x80
	headMap      = 0xa0
	headTag      = 0xc0
	headFalse    = 0xf4
	headTrue     = 0xf5
	headNull     = 0xf6

	headType = 0xe0 // the bits of the type
)

// appendHead appends a head in its shortest form.
func appendHead(dst []byte, head byte, n uint64) []byte {
	switch {
	case n < 24:
		return append(dst, head|byte(n))
	case n < 1<<8:
		return append(dst, head|24, byte(n))
	case n < 1<<16:
		return binary.BigEndian.AppendUint16(append(dst, head|25), uint16(n))
	case n < 1<<32:
		return binary.BigEndian.AppendUint32(append(dst, head|26), uint32(n))
	default:
		return binary.BigEndian.AppendUint64(append(dst, head|27), n)
	}
}

// append appends the value of p.typ that lies at an address.
func (p *plan) append(dst []byte, at unsafe.Pointer) []byte {
	switch p.form {
	case formBool:
		if *(*bool)(at) {
			return append(dst, headTrue)
		}
		return append(dst, headFalse)
	case formInt64:
		if n := *(*int64)(at); n < 0 {
			return appendHead(dst, headNegative, ^uint64(n))
		}
		return appendHead(dst, headUnsigned, *(*uint64)(at))
	case formUint64:
		return appendHead(dst, headUnsigned, *(*uint64)(at))
	case formUint32:
		return appendHead(dst, headUnsigned, uint64(*(*uint32)(at)))
	case formUint8:
		return appendHead(dst, headUnsigned, uint64(*(*uint8)(at)))
	case formText:
		s := *(*string)(at)
		return append(appendHead(dst, headText, uint64(len(s))), s...)
	case formBytes:
		b := *(*[]byte)(at)
		return append(appendHead(dst, headBytes, uint64(len(b))), b...)
	case formArray:
		b := unsafe.Slice((*byte)(at), p.size)
		return append(appendHead(dst, headBytes, uint64(len(b))), b...)
	case formRaw, formRawCopy:
		return appendRaw(dst, *(*[]byte)(at))
	case formBinary:
		return appendBinary(dst, reflect.NewAt(p.typ, at).Interface().(encoding.BinaryAppender))
	case formList:
		return p.appendList(dst, at)
	case formPointer:
		if target := *(*unsafe.Pointer)(at); target != nil {
			return p.element.append(dst, target)
		}
		return append(dst, headNull)
	default:
		return p.appendFields(dst, at)
	}
}

// appendRaw appends an encoded value, or has the library judge it.
func appendRaw(dst, value []byte) []byte {
	if rest, ok := skip(value, 1, 0); ok && len(rest) == 0 {
		return append(dst, value...)
	}
	return appendByLibrary(dst, cbor.RawMessage(value))
}

func appendBinary(dst []byte, value encoding.BinaryAppender) []byte {
	start := len(dst)
	dst, err := value.AppendBinary(dst)
	if err != nil {
		panic(fmt.Errorf("store: encode %T: %w", value, err))
	}
	var room [9]byte
	return slices.Insert(dst, start, appendHead(room[:0], headBytes, uint64(len(dst)-start))...)
}

func (p *plan) appendList(dst []byte, at unsafe.Pointer) []byte {
	elements := *(*[]byte)(at) // of any type: address and length lie alike
	dst = appendHead(dst, headList, uint64(len(elements)))
	element := unsafe.Pointer(unsafe.SliceData(elements))
	for i := range len(elements) {
		dst = p.element.append(dst, unsafe.Add(element, uintptr(i)*p.element.size))
	}
	return dst
}

func (p *plan) appendFields(dst []byte, at unsafe.Pointer) []byte {
	head, members := len(dst), uint64(0)
	dst = append(dst, headMap)
	for i := range p.fields {
		f := &p.fields[i]
		value := unsafe.Add(at, f.offset)
		if f.omitEmpty && f.empty(value) {
			continue
		}
		if f.key > maxShort {
			dst = append(dst, headUnsigned|24)
		}
		dst = f.append(append(dst, f.key), value)
		members++
	}
	if members > maxShort {
		var room [9]byte
		return slices.Replace(dst, head, head+1, appendHead(room[:0], headMap, members)...)
	}
	dst[head] |= byte(members)
	return dst
}

// empty tells that a value is left out where that is allowed.
func (p *plan) empty(at unsafe.Pointer) bool {
	switch p.form {
	case formBool, formUint8:
		return *(*uint8)(at) == 0
	case formInt64, formUint64:
		return *(*uint64)(at) == 0
	case formUint32:
		return *(*uint32)(at) == 0
	case formText:
		return *(*string)(at) == ""
	case formBytes, formRawCopy, formList:
		return len(*(*[]byte)(at)) == 0
	case formPointer:
		return *(*unsafe.Pointer)(at) == nil
	case formArray:
		return p.size == 0
	case formStructure:
		for i := range p.fields {
			if f := &p.fields[i]; !f.omitEmpty || !f.empty(unsafe.Add(at, f.offset)) {
				return false
			}
		}
		return true
	default:
		return false
	}
}
