package boltpage

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"
)

const testPageSize = 4096

// written returns a file whose one bucket is a single leaf with overflow, and the number of that leaf.
func written(t *testing.T) (content []byte, f *File, leaf uint64) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "test.db")
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{PageSize: testPageSize, NoSync: true})
	if err != nil {
		t.Fatal(err)
	}
	err = db.Update(func(tx *bbolt.Tx) error {
		b, err := tx.CreateBucket([]byte("rows"))
		if err != nil {
			return err
		}
		return errors.Join(b.Put([]byte("a"), bytes.Repeat([]byte{1}, 9000)), b.Put([]byte("b"), []byte("last")))
	})
	if err = errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}
	if content, err = os.ReadFile(path); err != nil {
		t.Fatal(err)
	}
	f = &File{Bytes: bytes.NewReader(content)}
	if f.Meta, f.PageSize, err = ParseMeta(content); err != nil {
		t.Fatal(err)
	}
	root, _, err := f.Node(new([]byte), f.Root, true)
	if err != nil {
		t.Fatal(err)
	}
	leaf, _ = Bucket(root.Value([]byte("rows")))
	return content, f, leaf
}

func TestKeysAndPaddingInTheOverflowAreReadWithAndWithoutValues(t *testing.T) {
	_, f, leaf := written(t)
	for _, values := range []bool{true, false} {
		used := bytes.Repeat([]byte{0xff}, 4*testPageSize)
		p, padding, err := f.Node(&used, leaf, values)
		if err != nil {
			t.Fatal(err)
		}
		if string(p.Key(1)) != "b" || len(p.Value([]byte("a"))) != 9000 || p.Value([]byte("ab")) != nil {
			t.Errorf("values %v: second key %q, first value of %d bytes", values, p.Key(1), len(p.Value([]byte("a"))))
		}
		if read := string(p.Value([]byte("b"))) == "last"; read != values {
			t.Errorf("values %v: the last one was read: %v", values, read)
		}
		if !bytes.Equal(padding, make([]byte, 3*testPageSize-HeaderSize-2*ElementSize-9006)) {
			t.Errorf("values %v: the %d bytes of padding are not all that bbolt has left zero", values, len(padding))
		}
	}
}

func TestEachKindOfDamageIsNamed(t *testing.T) {
	content, f, leaf := written(t)
	for name, c := range map[string]struct {
		at   int
		flip byte
		want error
	}{
		"another number":             {0, 1, ErrIdentity},
		"an unknown kind":            {8, 4, ErrKind},
		"one element less":           {10, 3, ErrLayout},
		"too many elements":          {11, 0x80, ErrLayout},
		"one page of overflow less":  {12, 3, ErrLayout},
		"overflow beyond the file":   {15, 0x80, ErrRange},
		"a key at another position":  {HeaderSize + 4, 1, ErrLayout},
		"an empty key":               {HeaderSize + ElementSize + 8, 1, ErrLayout},
		"a value beyond the page":    {HeaderSize + ElementSize + 15, 0x80, ErrLayout},
		"a key above the one behind": {HeaderSize + 2*ElementSize, 0x10, ErrKeyOrder},
	} {
		damaged := &content[int(leaf)*testPageSize+c.at]
		*damaged ^= c.flip
		p, _, err := f.Node(new([]byte), leaf, false)
		if err == nil {
			err = p.VerifyKeys(nil, nil)
		}
		if !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
		*damaged ^= c.flip
	}
	content[HeaderSize+16] ^= 1
	if _, _, err := ParseMeta(content); !errors.Is(err, ErrMeta) {
		t.Errorf("a meta page with another root: %v", err)
	}
}
