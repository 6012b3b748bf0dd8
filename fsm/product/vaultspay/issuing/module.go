package issuing

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "issuing",
		Tables: fsm.Tables{
			Bound:   []store.Shape{cards, links},
			Unbound: []store.Shape{stocks, allTries, reports},
		},
		Commands: []fsm.Handler{
			fsm.Handle(IssueCard, issue), change(ChangeAccount, changeAccount), change(EnrolCard, enrol),
			change(ProduceCard, produce), change(TrackManufacturing, trackManufacturing), change(TrackDelivery, trackDelivery),
			change(SetPIN, setPIN), change(ActivateCard, activateCard),
			change(BlockCard, blocking.stop), change(ResumeCard, resume), change(ToggleFreeze, toggleFreeze), change(CloseCard, closeCard),
			handle(FileReport, fileReport), handle(ReviewReport, reviewReport), change(DeclineReport, declineReport),
			handle(ReplaceCard, replace), handle(RenewCard, renew), fsm.Handle(AttendDue, attendDue),
			change(ApplyConversion, applyConversion), change(DecideConversion, decideConversion),
			change(RevealCard, reveal), fsm.Handle(RevealBatch, revealBatch), handle(MakeLink, makeLink), fsm.Handle(UseLink, useLink),
		},
		Listens: []fsm.Listener{holder.Leaving.Listen(holderLeaves)},
		Invariants: []fsm.Invariant{
			{Name: "issued cards are counted", Check: cardsCounted},
			{Name: "an active card is unreported, and the only one of its number", Check: activeCardsRight},
		},
	}
}

func cardsCounted(v *store.View) error {
	found := map[store.Text]int64{}
	for _, c := range cards.Scan(v, store.All{}, nil) {
		if ofUser, ofTier := c.stocks(); !c.Status.Ended() {
			found[ofUser]++
			found[ofTier]++
		}
	}
	for _, s := range stocks.Scan(v, store.All{}, nil) {
		if s.Cards != found[s.Of] {
			return fmt.Errorf("%s has %d cards, %d are counted", s.Of, found[s.Of], s.Cards)
		}
		delete(found, s.Of)
	}
	if len(found) > 0 {
		return fmt.Errorf("nobody counts these cards: %v", found)
	}
	return nil
}

func activeCardsRight(v *store.View) error {
	for _, c := range cards.Scan(v, store.All{}, nil) {
		if c.Status != Active {
			continue
		}
		if c.Report != 0 || c.Reported != "" || !c.Activated() {
			return fmt.Errorf("card %d is active: report %d %s, activated %v", c.Number, c.Report, c.Reported, c.Activated())
		}
		if c.Stop != "" {
			return fmt.Errorf("card %d is active, and its number has the stop %s", c.Number, c.Stop)
		}
		for _, earlier := range Issues(v, c.Tenant, c.PAN.Hash) {
			if earlier.Issue < c.Issue && earlier.Status != Closed {
				return fmt.Errorf("card %d is active, and has renewed %d, which is %s", c.Number, earlier.Number, earlier.Status)
			}
		}
	}
	return nil
}
