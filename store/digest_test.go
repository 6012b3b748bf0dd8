package store

import (
	"bytes"
	"crypto/sha256"
	"testing"
)

func TestAWriteSetThatIsHashedInPartsHasTheHashOfTheWhole(t *testing.T) {
	t.Parallel()
	var digest writeDigest
	var whole []byte
	sum := sha256.New()
	for i, size := range []int{1, minHashAside, maxUnhashed, minHashAside, 7, maxUnhashed, minHashAside, 3} {
		part := bytes.Repeat([]byte{byte(i)}, size)
		whole = append(whole, part...)
		digest.gathered = append(digest.gathered, part...)
		digest.handOver(sum)
	}
	digest.finish(sum)
	want := sha256.Sum256(whole)
	if !bytes.Equal(sum.Sum(nil), want[:]) || HashAside(whole)() != want {
		t.Errorf("the hashes are %x and %x, want %x", sum.Sum(nil), HashAside(whole)(), want)
	}
}
