package evm

import (
	"testing"
	"time"

	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/service/evm/gethtest"
)

func TestAStaleHeadPausesNobody(t *testing.T) {
	inShop(t, func(s *shop) {
		s.chain.Mine(2000)
		s.work(time.Second)
		for _, behind := range []uint64{1, 33, 1500} { // the last one is older than all checkpoints
			s.chain.Behind = behind
			s.work(0)
			s.has()
			s.work(10 * time.Second)
			s.has(hotwallet.RPCUnavailable)
			s.chain.Behind = 0
			s.work(0)
			s.has()
		}
		s.Equal(s.customer().Paused(), false)
	})
}

func TestAnotherChainPauses(t *testing.T) {
	for name, change := range map[string]func(*shop){
		"another id":            func(s *shop) { s.chain.ChainID = 97 },
		"another id, far below": func(s *shop) { s.chain.ChainID, s.chain.Behind = 97, 1500 },
		"no block of ours":      func(s *shop) { s.chain.Reorganise(0) },
	} {
		t.Run(name, func(t *testing.T) {
			inShop(t, func(s *shop) {
				s.chain.Mine(2000)
				s.work(time.Second)
				change(s)
				s.work(0)
				s.Equal(s.customer().Pause.Reason, hotwallet.ChainChanged)
			})
		})
	}
}

// workOnAPublicEndpoint refuses logs, and makes a block with a deposit every 0.45 s.
func (s *shop) workOnAPublicEndpoint(span time.Duration) (deposits int) {
	s.chain.NoLogs, s.chain.Delay = true, 300*time.Millisecond
	done := make(chan struct{})
	go func() {
		defer close(done)
		for end := time.Now().Add(span); time.Now().Before(end); deposits++ {
			s.chain.Give(userAddress, "1")
			time.Sleep(450 * time.Millisecond)
		}
	}()
	s.work(span)
	<-done
	return deposits
}

func TestASlowEndpointWithoutLogsKeepsUp(t *testing.T) {
	inShop(t, func(s *shop) {
		s.chain.Mine(100)
		s.pay("50")
		deposits := s.workOnAPublicEndpoint(40 * time.Second)
		s.Equal(s.chain.Variants(), 1)
		s.has()
		s.work(0)
		s.Equal(len(s.all(hotwallet.Deposit)), deposits)
	})
}

func TestAnEndpointThatIsTooSlowIsAProblemAndLosesNothing(t *testing.T) {
	inShop(t, func(s *shop) {
		s.chain.Mine(400)
		s.chain.Give(userAddress, "1")
		s.chain.NoLogs, s.chain.Delay = true, time.Second
		id := s.pay("50")
		s.work(time.Minute)
		s.has(hotwallet.ReadingLags)
		s.shows(id, hotwallet.Pending, hotwallet.ReadingLags)
		s.work(2 * time.Minute)
		s.has()
		s.Equal(len(s.all(hotwallet.Deposit)), 1)
	})
}

func TestAnEndpointThatLimitsItsCallersIsReadStepByStep(t *testing.T) {
	inShop(t, func(s *shop) {
		s.chain.Mine(100)
		s.chain.Give(userAddress, "1")
		s.work(time.Minute)
		s.Equal(len(s.all(hotwallet.Deposit)), 1)
		s.has()
	}, func(m *gethtest.Model) { m.NoLogs, m.Receipts, m.Delay = true, 20, 100*time.Millisecond })
}
