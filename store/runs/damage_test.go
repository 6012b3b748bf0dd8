package runs

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"testing"

	"coffer/node/tools/testenv"
)

const damagedKeys = 9000

// harm is one way to damage the part under a key. The numbers choose a place and bits.
type harm func(f *memoryFile, key string, place uint, bits byte)

var harms = []harm{
	func(f *memoryFile, key string, _ uint, _ byte) { f.values.Delete(key) },
	func(f *memoryFile, key string, place uint, bits byte) {
		value, _ := f.values.Get(key)
		f.values.Set(key, flipped(value, place, bits))
	},
	func(f *memoryFile, key string, place uint, bits byte) { // in the header
		value, _ := f.values.Get(key)
		f.values.Set(key, flipped(value, place%32, bits))
	},
	func(f *memoryFile, key string, place uint, bits byte) {
		value, _ := f.values.Delete(key)
		f.values.Set(string(flipped([]byte(key), place, bits)), value)
	},
	func(f *memoryFile, key string, place uint, _ byte) {
		value, _ := f.values.Get(key)
		f.values.Set(key, value[:place%uint(len(value))])
	},
	func(f *memoryFile, key string, place uint, _ byte) { // as a disk that returns an empty sector
		value, _ := f.values.Get(key)
		value = bytes.Clone(value)
		from := int(place % uint(len(value)))
		clear(value[from:min(len(value), from+512)])
		f.values.Set(key, value)
	},
}

func flipped(value []byte, place uint, bits byte) []byte {
	value = bytes.Clone(value)
	value[place%uint(len(value))] ^= max(1, bits)
	return value
}

// readDamaged harms one part of a copy of a table. Each way of reading must then meet damage or give the right answers.
func readDamaged(t *testing.T, sound *table, kind, part, place uint, bits byte) (found bool) {
	b := *sound
	b.file = &memoryFile{values: *sound.file.values.Copy()}
	keys := b.file.values.Keys()
	if kind%2 == 0 {
		keys = onlyFilters(keys)
	}
	harms[kind/2%uint(len(harms))](b.file, keys[part%uint(len(keys))], place, bits)
	inLookups := damageOf(func() { b.compareLookups(t, damagedKeys) })
	inScans := damageOf(func() { b.compareScans(t, keyOf(int(place))) })
	inCheck := damageOf(func() { b.catalog.Check(b.file) })
	return inLookups != nil || inScans != nil || inCheck != nil
}

func onlyFilters(keys []string) (filters []string) {
	for _, key := range keys {
		if key[idSize] == filterKind {
			filters = append(filters, key)
		}
	}
	return filters
}

func TestDamageNeverHidesARowOrShowsAnOldOne(t *testing.T) {
	t.Parallel()
	harmAtRandom(t, plainForm)
	harmAtRandom(t, packedForm)
}

func harmAtRandom(t *testing.T, form Form) {
	random := rand.New(rand.NewPCG(testenv.Seed(t), 0))
	b := mergingTable(t, form, damagedKeys)
	tries, found := repeats(36), 0
	for kind := range uint(tries) {
		if readDamaged(t, b, kind, random.Uint(), random.Uint(), byte(random.Uint())) {
			found++
		}
	}
	if found < tries/2 {
		t.Errorf("only %d of %d harms were found", found, tries)
	}
}

func FuzzDamage(f *testing.F) {
	tables := []*table{mergingTable(f, plainForm, damagedKeys), mergingTable(f, packedForm, damagedKeys)}
	f.Add(uint(2), uint(0), uint(100), byte(1))
	f.Fuzz(func(t *testing.T, kind, part, place uint, bits byte) {
		for _, b := range tables {
			readDamaged(t, b, kind, part, place, bits)
		}
	})
}

// A filter that has lost a bit would let a reference book twice, if nothing noticed.
func TestEveryLostBitOfAFilterIsDamage(t *testing.T) {
	t.Parallel()
	b := newTable(plainForm)
	b.flush(map[string]string{"reference": "booked"})
	key := onlyFilters(b.file.values.Keys())[0]
	sound, _ := b.file.values.Get(key)
	for place := range uint(len(sound) - ChecksumSize) {
		for bit := range 8 {
			b.file.values.Set(key, flipped(sound, place, 1<<bit))
			if damageOf(func() { NewReader(b.file, b.set()).Get([]byte("reference")) }) == nil {
				t.Fatalf("bit %d of byte %d was not noticed", bit, place)
			}
		}
	}
}

func TestACheckFindsWhatNoChecksumShows(t *testing.T) {
	t.Parallel()
	for want, spoil := range map[error]func(*table){
		errCount: func(b *table) { b.set().Runs[0].Rows++ },
		errStray: func(b *table) { seriesIn(b.file, 99, rowKind).put(part{}) },
		errUnfiltered: func(b *table) {
			seriesIn(b.file, 1, filterKind).put(part{high: []byte("b"), payload: appendFilter(nil, 0, []uint64{hashOf([]byte("b"))})})
		},
		errOrder: func(b *table) {
			var twice block
			twice.add([]byte("b"), nil)
			twice.add([]byte("b"), nil)
			seriesIn(b.file, 1, rowKind).put(part{high: []byte("b"), payload: twice.payload()})
		},
	} {
		b := newTable(plainForm)
		b.flush(map[string]string{"a": "1", "b": "2"})
		spoil(b)
		if got := damageOf(func() { b.catalog.Check(b.file) }); !errors.Is(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}
