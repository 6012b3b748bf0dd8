package evm

import (
	"testing"
	"time"
)

func TestTransfersBeyondThoseOfOneReportComeWithTheNext(t *testing.T) {
	inShop(t, func(s *shop) {
		for range maxLogs + 2 { // The report ends with the block of the first transfer that is too many.
			s.chain.Give(hotAddress, "1")
		}
		s.finalize()
		s.work(time.Minute)
		s.holds("2002", "0")
		s.has()
	})
}
