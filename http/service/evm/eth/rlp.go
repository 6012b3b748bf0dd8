package eth

import (
	"errors"
	"fmt"
	"math/big"
)

// The first byte of an item is one of these plus its size. Above maxShort, the byte says instead how
// many bytes the size has. A single byte below stringBase stands for itself.
const (
	stringBase = 0x80
	listBase   = 0xc0
	maxShort   = 55
)

var errRLP = errors.New("malformed RLP")

// EncodeRLP writes a uint64, a *big.Int, an Address, a []byte, or a []any of these.
// A nil number is zero, and a negative one is an error.
func EncodeRLP(value any) ([]byte, error) {
	switch v := value.(type) {
	case []byte:
		if len(v) == 1 && v[0] < stringBase {
			return []byte{v[0]}, nil
		}
		return withSize(stringBase, v), nil
	case Address:
		return EncodeRLP(v[:])
	case uint64:
		return EncodeRLP(new(big.Int).SetUint64(v))
	case *big.Int:
		if v == nil {
			return EncodeRLP([]byte{})
		}
		if v.Sign() < 0 {
			return nil, errors.New("RLP has no negative numbers")
		}
		return EncodeRLP(v.Bytes())
	case []any:
		var content []byte
		for _, member := range v {
			encoded, err := EncodeRLP(member)
			if err != nil {
				return nil, err
			}
			content = append(content, encoded...)
		}
		return withSize(listBase, content), nil
	}
	return nil, fmt.Errorf("RLP has no form for %T", value)
}

// SplitRLP returns the members of a list, each still encoded. Nothing may follow the list.
func SplitRLP(encoded []byte) ([][]byte, error) {
	content, rest, err := cutItem(encoded)
	if err != nil || len(rest) > 0 || encoded[0] < listBase {
		return nil, errRLP
	}
	var members [][]byte
	for len(content) > 0 {
		_, rest, err = cutItem(content)
		if err != nil {
			return nil, err
		}
		members = append(members, content[:len(content)-len(rest)])
		content = rest
	}
	return members, nil
}

// DecodeRLP reads one item into a *uint64, a **big.Int, an *Address or a *[]byte.
// It takes only the shortest form, which is the one that EncodeRLP writes.
func DecodeRLP(encoded []byte, into any) error {
	content, rest, err := cutItem(encoded)
	if err != nil || len(rest) > 0 || encoded[0] >= listBase {
		return errRLP
	}
	if encoded[0] == stringBase+1 && content[0] < stringBase {
		return errRLP
	}
	padded := len(content) > 0 && content[0] == 0
	switch v := into.(type) {
	case *[]byte:
		*v = append([]byte{}, content...)
	case *Address:
		if len(content) != len(v) {
			return errRLP
		}
		*v = Address(content)
	case *uint64:
		if padded || len(content) > 8 {
			return errRLP
		}
		*v = new(big.Int).SetBytes(content).Uint64()
	case **big.Int:
		if padded {
			return errRLP
		}
		*v = new(big.Int).SetBytes(content)
	default:
		return fmt.Errorf("RLP has no form for %T", into)
	}
	return nil
}

func withSize(base byte, content []byte) []byte {
	if len(content) <= maxShort {
		return append([]byte{base + byte(len(content))}, content...)
	}
	size := big.NewInt(int64(len(content))).Bytes()
	head := append([]byte{base + maxShort + byte(len(size))}, size...)
	return append(head, content...)
}

// cutItem returns the content of the first item, and what follows that item.
func cutItem(encoded []byte) (content, rest []byte, err error) {
	if len(encoded) == 0 {
		return nil, nil, errRLP
	}
	first, rest := encoded[0], encoded[1:]
	if first < stringBase {
		return encoded[:1], rest, nil
	}
	size := uint64(first - stringBase)
	if first >= listBase {
		size = uint64(first - listBase)
	}
	if size > maxShort {
		width := int(size - maxShort)
		if width > len(rest) || rest[0] == 0 {
			return nil, nil, errRLP
		}
		size = new(big.Int).SetBytes(rest[:width]).Uint64()
		rest = rest[width:]
		if size <= maxShort {
			return nil, nil, errRLP
		}
	}
	if size > uint64(len(rest)) {
		return nil, nil, errRLP
	}
	return rest[:size], rest[size:], nil
}
