package veilnetx

import (
	"testing"
	"time"
)

func TestASlowVerificationIsSharedUnlessTheChainIsShort(t *testing.T) {
	for height, want := range map[uint64]bool{shortChain: false, shortChain + 1: true} {
		var s verifications
		s.share(func() (verifyResponse, error) {
			time.Sleep(10 * time.Millisecond)
			return verifyResponse{Height: height}, nil
		})
		if shared := !s.until.IsZero(); shared != want {
			t.Errorf("height %d: shared %v", height, shared)
		}
	}
}
