package store

import (
	"bytes"
	"encoding"
	"encoding/binary"
	"math"
	"reflect"
	"unicode/utf8"
	"unsafe"
)

// cutHead splits off a head: its type and its number.
func cutHead(data []byte) (head byte, n uint64, rest []byte, ok bool) {
	if len(data) == 0 {
		return 0, 0, nil, false
	}
	head, n, data = data[0]&headType, uint64(data[0]&^headType), data[1:]
	switch {
	case n < 24:
		return head, n, data, true
	case n == 24 && len(data) >= 1:
		return head, uint64(data[0]), data[1:], true
	case n == 25 && len(data) >= 2:
		return head, uint64(binary.BigEndian.Uint16(data)), data[2:], true
	case n == 26 && len(data) >= 4:
		return head, uint64(binary.BigEndian.Uint32(data)), data[4:], true
	case n == 27 && len(data) >= 8:
		return head, binary.BigEndian.Uint64(data), data[8:], true
	}
	return 0, 0, nil, false
}

func cutUnsigned(data []byte, limit uint64) (n uint64, rest []byte, ok bool) {
	head, n, rest, ok := cutHead(data)
	return n, rest, ok && head == headUnsigned && n <= limit
}

func cutSigned(data []byte) (n int64, rest []byte, ok bool) {
	head, magnitude, rest, ok := cutHead(data)
	if head == headNegative {
		return ^int64(magnitude), rest, ok && magnitude <= math.MaxInt64
	}
	return int64(magnitude), rest, ok && head == headUnsigned && magnitude <= math.MaxInt64
}

// skip splits off values of any type that are well-formed, at a depth. What
// Encode never writes, such as a float, it refuses.
func skip(data []byte, values uint64, depth int) (rest []byte, ok bool) {
	for ; values > 0; values-- {
		if len(data) > 0 && data[0] >= headFalse && data[0] <= headNull {
			data = data[1:]
			continue
		}
		head, n, rest, ok := cutHead(data)
		switch {
		case !ok:
			return nil, false
		case head <= headNegative:
		case head <= headText && n <= uint64(len(rest)):
			rest = rest[n:]
		case head == headList || head == headMap:
			if n > MaxElements || depth == MaxNesting {
				return nil, false
			}
			if head == headMap {
				n *= 2
			}
			if rest, ok = skip(rest, n, depth+1); !ok {
				return nil, false
			}
		default:
			return nil, false
		}
		data = rest
	}
	return data, true
}

// read reads a value to an address, where a zero value of p.typ lies, and
// returns what follows. It takes what Encode writes and gives up at anything
// else, be it wrong or only unusual: the library tells which. Data that is its own
// never changes, so texts may lie in it.
func (p *plan) read(data []byte, to unsafe.Pointer, depth int, own bool) (rest []byte, ok bool) {
	var n uint64
	switch p.form {
	case formBool:
		ok = len(data) > 0 && (data[0] == headTrue || data[0] == headFalse)
		if ok {
			*(*bool)(to), rest = data[0] == headTrue, data[1:]
		}
	case formInt64:
		*(*int64)(to), rest, ok = cutSigned(data)
	case formUint64:
		*(*uint64)(to), rest, ok = cutUnsigned(data, math.MaxUint64)
	case formUint32:
		n, rest, ok = cutUnsigned(data, math.MaxUint32)
		*(*uint32)(to) = uint32(n)
	case formUint8:
		n, rest, ok = cutUnsigned(data, math.MaxUint8)
		*(*uint8)(to) = uint8(n)
	case formText, formBytes, formArray, formBinary:
		return p.readString(data, to, own)
	case formRaw, formRawCopy:
		rest, ok = skip(data, 1, depth)
		raw := data[: len(data)-len(rest) : len(data)-len(rest)]
		if p.form == formRawCopy {
			raw = bytes.Clone(raw)
		}
		*(*[]byte)(to) = raw
	case formList:
		return p.readList(data, to, depth, own)
	case formPointer:
		if len(data) > 0 && data[0] == headNull {
			return data[1:], true
		}
		target := reflect.New(p.element.typ).UnsafePointer()
		*(*unsafe.Pointer)(to) = target
		return p.element.read(data, target, depth, own)
	default:
		return p.readFields(data, to, depth, own)
	}
	return rest, ok
}

func (p *plan) readString(data []byte, to unsafe.Pointer, own bool) (rest []byte, ok bool) {
	want := byte(headBytes)
	if p.form == formText {
		want = headText
	}
	head, n, rest, ok := cutHead(data)
	if !ok || head != want || n > uint64(len(rest)) {
		return nil, false
	}
	s, rest := rest[:n], rest[n:]
	switch p.form {
	case formText:
		if own {
			*(*string)(to) = textOf(s)
		} else {
			*(*string)(to) = string(s)
		}
		return rest, utf8.Valid(s)
	case formBytes:
		*(*[]byte)(to) = append([]byte{}, s...)
		return rest, true
	case formArray:
		copy(unsafe.Slice((*byte)(to), p.size), s)
		return rest, len(s) == int(p.size)
	default:
		value := reflect.NewAt(p.typ, to).Interface().(encoding.BinaryUnmarshaler)
		return rest, value.UnmarshalBinary(s) == nil
	}
}

func (p *plan) readList(data []byte, to unsafe.Pointer, depth int, own bool) (rest []byte, ok bool) {
	head, n, rest, ok := cutHead(data)
	if !ok || head != headList || n > min(MaxElements, uint64(len(rest))) || depth == MaxNesting {
		return nil, false
	}
	*(*[]byte)(to) = []byte{} // an empty list of any type, but not nil
	list := reflect.NewAt(p.typ, to).Elem()
	list.Grow(int(n))
	list.SetLen(int(n))
	element := list.UnsafePointer()
	for i := uintptr(0); i < uintptr(n) && ok; i++ {
		rest, ok = p.element.read(rest, unsafe.Add(element, i*p.element.size), depth+1, own)
	}
	return rest, ok
}

// readFields wants keys in ascending order, so none comes twice.
func (p *plan) readFields(data []byte, to unsafe.Pointer, depth int, own bool) (rest []byte, ok bool) {
	head, n, rest, ok := cutHead(data)
	if !ok || head != headMap || depth == MaxNesting {
		return nil, false
	}
	next := p.fields
	for ; n > 0; n-- {
		if len(rest) == 0 {
			return nil, false
		}
		if rest[0] > maxShort {
			if rest[0] != headUnsigned|24 || len(rest) < 2 {
				return nil, false
			}
			rest = rest[1:]
		}
		for len(next) > 0 && next[0].key < rest[0] {
			next = next[1:]
		}
		if len(next) == 0 || next[0].key != rest[0] {
			return nil, false
		}
		if rest, ok = next[0].read(rest[1:], unsafe.Add(to, next[0].offset), depth+1, own); !ok {
			return nil, false
		}
		next = next[1:]
	}
	return rest, true
}
