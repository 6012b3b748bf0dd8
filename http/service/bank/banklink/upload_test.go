package banklink

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"coffer/fsm/payment/link"
	"coffer/store"
)

// collectAll is a gateway that takes every file, whatever its name.
func (s *site) collectAll() (taken string) {
	for _, name := range s.names(s.in) {
		content, err := os.ReadFile(filepath.Join(s.in, name))
		s.must(err)
		s.must(os.Remove(filepath.Join(s.in, name)))
		taken += string(content)
	}
	return taken
}

func TestAGatewayThatTakesEachUploadAtOnceGetsABatchOnce(t *testing.T) {
	for name, c := range map[string]struct {
		answer     error
		leaderDies bool
		want       string
	}{
		"all goes well":                   {nil, false, "sent"},
		"the answer to the write is lost": {errLost, false, "sent bank_silent"},
		"the leader dies after the write": {nil, true, "sent bank_silent"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSite(t, Values{})
			payout := s.pay(london)
			ctx, kill := context.WithCancel(t.Context())
			defer kill()
			var taken string
			s.intercept(func(step string, do func() error) error {
				if err := do(); err != nil || step != "write" {
					return err
				}
				taken += s.collectAll()
				if c.leaderDies {
					kill()
				}
				return c.answer
			})
			order(s, link.Run, named)
			_ = s.leader().sending().step(ctx)
			s.must(s.run())
			s.must(s.run())
			s.watch()
			s.shows(c.want)
			s.Equal(times(taken, payout), 1)
		})
	}
}

func TestABrokenUploadThatCannotBeRemovedLeavesAgainOnlyByResend(t *testing.T) {
	s := newSite(t, Values{})
	payout := s.pay(london)
	refusals := map[string]error{"write": errLost, "remove": fs.ErrPermission}
	s.intercept(func(step string, do func() error) error {
		if refusals[step] != nil {
			return refusals[step]
		}
		return do()
	})
	s.fails(errLost.Error())
	delete(refusals, "write")
	s.must(s.run())
	s.Equal([]any{s.collect(), strings.Contains(s.status().Batches[0].Reason, "was interrupted")}, []any{"", true})

	order(s, link.Resend, link.Resending{Tenant: tenant, Number: 1})
	s.must(s.run())
	s.watch()
	s.shows("sent")
	s.Equal(times(s.collect(), payout), 1)
}

func TestARunningLinkSaysWhenItsKeysExpire(t *testing.T) {
	s := newSite(t, Values{})
	const lifetime = 40 * 24 * time.Hour
	expiring := func() (keys []ExpiringKey) {
		s.Read(func(v *store.View) { keys = s.engine.ExpiringKeys(v) })
		return keys
	}
	s.set(Values{}, s.newKeyPairFor(uint32(lifetime/time.Second)).public.Bytes())
	keys := expiring()
	if len(keys) != 1 || keys[0].Tenant != tenant || (time.Until(keys[0].Expires)-lifetime).Abs() > 24*time.Hour {
		t.Errorf("the keys are %+v", keys)
	}
	s.set(Values{}, s.newKeyPair().public.Bytes())
	s.Equal(len(expiring()), 0)
	s.secrets[PGPKeyVariable] = s.newKeyPairFor(uint32(lifetime / time.Second)).private.String()
	keys = expiring()
	if len(keys) != 1 || keys[0].Tenant != "" || (time.Until(keys[0].Expires)-lifetime).Abs() > 24*time.Hour {
		t.Errorf("with an own key that expires, the keys are %+v", keys)
	}
}

func TestABrokenUploadThatStaysHoldsUpNoOtherBatch(t *testing.T) {
	s := newSite(t, Values{})
	fails := map[string]bool{"write": true, "remove": true}
	s.intercept(func(step string, do func() error) error {
		if fails[step] {
			return errLost
		}
		return do()
	})
	s.pay(london)
	s.fails(errLost.Error())
	fails["write"] = false
	next := s.pay(london)
	s.fails("batch 1 cannot be sent")
	s.Equal(times(s.collect(), next), 1)
}
