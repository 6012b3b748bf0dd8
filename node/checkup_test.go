package node

import (
	"context"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"coffer/node/offsite"
	"coffer/node/offsite/place"
)

// byOperator marks the context of the calls that the test makes itself.
type byOperator struct{}

// heldBases keeps a shipper from listing the bases until an operator's check has tried to write.
type heldBases struct {
	place.Place
	held    context.Context
	release context.CancelFunc
}

func (p *heldBases) List(ctx context.Context, folder, after string, visit func(string)) error {
	if folder == offsite.BaseFolder(1) && ctx.Value(byOperator{}) == nil {
		select {
		case <-p.held.Done():
		case <-ctx.Done():
		}
	}
	return p.Place.List(ctx, folder, after, visit)
}

func (p *heldBases) Create(ctx context.Context, name string, content io.Reader) error {
	err := p.Place.Create(ctx, name, content)
	if ctx.Value(byOperator{}) != nil {
		p.release()
	}
	return err
}

func TestANewLeaderFindsNoFaultWithASoundStoreThatItHasNotReadYet(t *testing.T) {
	t.Parallel()
	s := openSite(t, nil)
	s.end(t)
	held := &heldBases{Place: s.place}
	held.held, held.release = context.WithCancel(t.Context())
	s.change = func(c *Config) {
		c.Offsite.Address.Place = held
		c.Offsite.Timing.Look = time.Hour // So the shipper does not recall the proof.
		c.Offsite.Timing.Behind = time.Hour
	}
	s.start()
	ctx := context.WithValue(t.Context(), byOperator{}, true)
	status, err := s.site.Look(ctx)
	if err != nil || !status.Leads || status.Proven.IsZero() {
		t.Errorf("the leader knows of no proof: %+v, %v", status, err)
	}
	_, err = s.site.Check(ctx)
	noError(t, err)
}

func TestACheckupWaitsOnlyForALeaderThatIsBeginningItsTerm(t *testing.T) {
	for name, c := range map[string]struct {
		leads        bool
		begins, want time.Duration
	}{
		"a follower":             {begins: time.Hour},
		"a leader in its term":   {leads: true},
		"a new leader":           {leads: true, begins: time.Second, want: time.Second},
		"a leader that is stuck": {leads: true, begins: time.Hour, want: termTimeout},
	} {
		synctest.Test(t, func(t *testing.T) {
			elected := time.Now()
			awaitTerm(t.Context(), func() readiness { return readiness{leads: c.leads, prepared: time.Since(elected) >= c.begins} })
			if waited := time.Since(elected); waited != c.want {
				t.Errorf("%s: the checkup waits %v, want %v", name, waited, c.want)
			}
		})
	}
}
