package evm

import (
	"context"
	"errors"
	"maps"
	"slices"

	"coffer/fsm"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/http/api/clock"
	"coffer/store"
)

// failureThreshold is how many passes in a row fail before that is a problem: nodes drop single calls.
const failureThreshold = 2

// lagPatience is how many passes in a row end below the head before that is a problem.
const lagPatience = 3

// conclude records what a pass has found, where the books say otherwise.
func (p *pass) conclude(ctx context.Context, failure error) {
	p.diagnose(failure)
	trouble := hotwallet.Trouble{Customer: p.ID, Waits: p.waits, Refusals: p.refusals}
	for _, code := range slices.Sorted(maps.Keys(p.found)) {
		// A pause that could be ended already has to hear that the chain is wrong again.
		known := p.Has(code) && (code != hotwallet.ChainChanged || p.Pause.Unread)
		if p.found[code] && !known {
			trouble.Raise = append(trouble.Raise, code)
		} else if !p.found[code] && known {
			trouble.Clear = append(trouble.Clear, code)
		}
	}
	if len(trouble.Raise)+len(trouble.Clear)+len(trouble.Waits)+len(trouble.Refusals) > 0 || p.isAlarmDue(ctx) {
		if err := submit(ctx, p, hotwallet.Note, trouble); err != nil && ctx.Err() == nil {
			p.more = false
			p.rail.services.Logger.Warn("problems of a hot wallet cannot be recorded yet", "customer", p.ID, "err", err)
		}
	}
	p.alert()
}

// isAlarmDue reports whether the chain has gone unread for too long while no entry of the log is that late. The alarm takes
// its time from the log, so on a quiet cluster it needs an entry.
func (p *pass) isAlarmDue(ctx context.Context) (isDue bool) {
	from := p.UnreadableFrom()
	if clock.Now(p.lead).Before(timeOf(from)) {
		return false
	}
	err := p.lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		isDue = v.Applied().Time < from
		return nil
	})
	return isDue && err == nil
}

// noteLag follows a pass that has read what it could.
func (p *pass) noteLag() {
	if p.Read == p.head.block() {
		p.lags, p.found[hotwallet.ReadingLags] = 0, false
	} else if p.lags++; p.lags >= lagPatience {
		p.found[hotwallet.ReadingLags] = true
	}
}

func (p *pass) diagnose(failure error) {
	if failure == nil {
		p.failures, p.found[hotwallet.RPCUnavailable] = 0, false
		return
	}
	if p.failures++; p.failures == failureThreshold {
		p.rail.services.Logger.Warn("a chain cannot be served", "customer", p.ID, "err", failure)
	}
	_, byNode := errors.AsType[*nodeError](failure)
	switch {
	case errors.Is(failure, errOtherChain):
		p.found[hotwallet.ChainChanged] = true
	case p.failures < failureThreshold:
	case errors.Is(failure, errDenied):
		p.found[hotwallet.ChainChanged] = true
	case errors.Is(failure, errHistory):
		p.found[hotwallet.HistoryMissing], p.found[hotwallet.RPCUnavailable] = true, byNode
	case byNode, errors.Is(failure, hotwallet.ErrInvalid):
		p.found[hotwallet.RPCUnavailable] = true
	}
}

// alert tells the operator of each problem once in a leadership. Gas and nodes are the
// customer's own business, who has its webhook.
func (p *pass) alert() {
	own := []hotwallet.Code{hotwallet.GasLow, hotwallet.RPCUnavailable, hotwallet.DepositsOff, hotwallet.ReadingLags}
	for _, problem := range p.Problems {
		if !slices.Contains(p.alerted, problem) && !slices.Contains(own, problem.Code) {
			p.observer.Alert("a hot wallet needs a person: "+string(problem.Code), "customer", p.ID)
		}
	}
	p.alerted = p.Problems
}
