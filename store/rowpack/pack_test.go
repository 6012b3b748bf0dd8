package rowpack

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"testing"

	"coffer/node/tools/testenv"
)

// references have constant text, a hex key, that key again, and one other byte.
func references(count int) (rows [][]byte) {
	for i := range uint64(count) {
		rows = append(rows, fmt.Appendf(nil, "key/%016[1]x=value/%016[1]x+height/%c", (i+1)*0x9e3779b97f4a7c15, 'A'+i%26))
	}
	return rows
}

// packAndCompare packs all rows, into as many packs of a size as they need.
func packAndCompare(t *testing.T, packer *Packer, rows [][]byte, size int) {
	t.Helper()
	for len(rows) > 0 {
		stored, count := packer.Append([]byte("x"), rows, size)
		pack := Pack(stored[1:])
		if count == 0 || pack.Count() != count || count > 1 && len(pack) > min(size, MaxSize) {
			t.Fatalf("%d rows take %d of %d bytes, and read as %d rows", count, len(pack), size, pack.Count())
		}
		for i, want := range rows[:count] {
			got, ok := pack.AppendRow([]byte("x"), i)
			if !ok || !bytes.Equal(got[1:], want) || pack.Length(i) != len(want) {
				t.Fatalf("row %d is %q (%t), want %q", i, got[1:], ok, want)
			}
			length := i % (len(want) + 1)
			if got, ok := pack.AppendPrefix(nil, i, length); !ok || !bytes.Equal(got, want[:length]) {
				t.Fatalf("row %d begins with %q (%t), want %q", i, got, ok, want[:length])
			}
		}
		rows = rows[count:]
	}
}

func TestRowsUnpackAsTheyWere(t *testing.T) {
	random := rand.New(rand.NewPCG(testenv.Seed(t), 0))
	var packer Packer
	for round := range 200 {
		rows := references(1 + random.IntN(2<<random.IntN(11)))
		for range random.IntN(1 + len(rows)>>random.IntN(8)) {
			row := &rows[random.IntN(len(rows))]
			(*row)[random.IntN(len(*row))] = "0aA\x00\xff"[random.IntN(5)]
			if round%2 == 0 {
				*row = bytes.Repeat(*row, 12)[:1+random.IntN(min(600, 12*len(*row)))]
			}
		}
		packAndCompare(t, &packer, rows, random.IntN(1<<(9+random.IntN(9))))
	}
}

func TestRowsAtEachLimitUnpack(t *testing.T) {
	var ofAllLengths, withLongFields [][]byte
	for i := range 2 * maxGroups {
		ofAllLengths = append(ofAllLengths, make([]byte, i))
		withLongFields = append(withLongFields, bytes.Repeat([]byte{byte(i)}, 4*maxFieldLength))
	}
	large := bytes.Repeat([]byte("a"), 2*MaxSize)
	for _, rows := range [][][]byte{ofAllLengths, withLongFields, make([][]byte, 2*MaxRows), {large, bytes.ToUpper(large), nil, large}} {
		packAndCompare(t, new(Packer), rows, 1<<20)
	}
}

func TestARowTakesOnlyItsOwnInformation(t *testing.T) {
	few, _ := new(Packer).Append(nil, references(100), MaxSize)
	many, _ := new(Packer).Append(nil, references(200), MaxSize)
	if got := len(many) - len(few); got != 100*(1+8+1) {
		t.Errorf("100 rows take %d bytes, want their group, half of the key, and the last byte", got)
	}
}

// A file outlives the program that wrote it.
func TestTheFormatStaysTheSame(t *testing.T) {
	const stored = "00050000000001000b006f3403096b65792f396533373739623937663461376331353d76616c75652f396533373739623937663461376331352b6865696768742f" +
		"410110000400000210001b00040001003300003c6ef372fe94f82a42daa66d2c7ddf743f4378dde6e5fd29f054440500006f74686572"
	pack, err := hex.DecodeString(stored)
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range append(references(4), []byte("other")) {
		if got, ok := Pack(pack).AppendRow(nil, i); !ok || !bytes.Equal(got, want) {
			t.Errorf("row %d is %q, want %q", i, got, want)
		}
	}
}

func FuzzUnpack(f *testing.F) {
	seed, _ := new(Packer).Append(nil, append(references(9), nil), MaxSize)
	f.Add(seed)
	f.Fuzz(func(t *testing.T, stored []byte) {
		pack := Pack(stored)
		for i := range pack.Count() + 1 {
			row, ok := pack.AppendRow(nil, i)
			if len(row) > len(pack) || ok && (i >= min(pack.Count(), MaxRows) || len(row) != pack.Length(i)) {
				t.Fatalf("row %d has %d bytes, of a pack of %d", i, len(row), len(pack))
			}
		}
	})
}

func FuzzPack(f *testing.F) {
	f.Add(bytes.Join(references(9), []byte("\n")), uint16(4000))
	f.Fuzz(func(t *testing.T, lines []byte, size uint16) {
		packAndCompare(t, new(Packer), bytes.Split(lines, []byte("\n")), int(size))
	})
}
