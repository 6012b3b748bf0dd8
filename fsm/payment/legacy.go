package payment

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/store"
)

// This file holds the code that is needed only for log entries and rows up to version 4. What this code writes must not
// change, because old logs have to replay to the same state. The other files named legacy say when older behaviour applies.

func (p *Payment) takeVerdictInVersion4(ctx *fsm.Context, v Verdict) (Heeded, error) {
	v.Finding = p.weigh(v.Finding)
	heeded := Heeded{Before: p.Status, Finding: v.Finding, Late: p.acceptedLate(v.Finding)}
	return heeded, p.heed(ctx, v)
}

func (l *Line) attachInVersion4(ctx *fsm.Context, payout store.ID) error {
	if IsBound(ctx, l.Tenant) {
		return l.payInLedger(ctx, payout)
	}
	whole, _ := LineAt(ctx, l.Tenant, l.Entry)
	return l.payShare(ctx, payout, whole.External)
}

// weigh replaces a rejection with a finding that puts the payout in doubt, if earlier reports suggest that another copy of
// the payout may be paid.
func (p *Payment) weigh(f Finding) Finding {
	switch {
	case !f.Fails():
		return f
	case p.Out.Doubt != "" && p.Out.Doubt != NameMismatch:
		return p.Out.Doubt
	case p.Out.Taken == Accepted, p.Out.Taken == Checked && f != Unpayable:
		return Contradicted
	}
	return f
}

func (p *Payment) acceptedLate(f Finding) bool {
	return f == Accepted && p.Out.Taken != Accepted && p.Status == Failed && !p.Out.Bounced
}

// heed applies a status report's Verdict to its payout. The caller has already passed the finding through weigh.
func (p *Payment) heed(ctx *fsm.Context, v Verdict) error {
	mayReplaceDoubt := p.Out.Doubt == "" || p.Out.Doubt == NameMismatch
	switch {
	case p.acceptedLate(v.Finding):
		p.Out.Taken = Accepted
		p.raiseAcceptedLate(ctx)
	case p.Status != Submitted:
		return nil
	case v.Finding.Fails():
		return p.release(ctx, cmp.Or(v.Reason, ReturnedByBank), v.External)
	case v.Finding.Accepts() && p.Out.Taken != Accepted:
		p.Out.Taken = v.Finding
	case !v.Finding.Accepts() && mayReplaceDoubt:
		p.Out.Doubt = v.Finding
	default:
		return nil
	}
	payments.Put(ctx, *p)
	return nil
}

func (l *Line) payInLedger(ctx *fsm.Context, payout store.ID) error {
	p, _ := payments.Get(ctx, payout)
	if p.Status == Failed { // The debit cancels out the return, or stays unmatched as if it had named the payout.
		matched, err := p.matchPayout(ctx, l.receipt())
		l.follow(ctx, matched)
		return err
	}
	p.Out.SettledBy = ByLine
	external := l.External
	if p.taken(ctx, external) {
		external = "" // A file of outcomes has used the line's id.
	}
	if p.Status != Submitted {
		p.save(ctx)
	} else if err := p.settle(ctx, external); err != nil {
		return err
	}
	u := l.unmatched()
	u.Payment = p.ID
	u.Posted(ctx, p.Transaction)
	return nil
}

// payShare books l as the debit of a payout. The line l is a part of the line whose id is whole.
func (l *Line) payShare(ctx *fsm.Context, payout store.ID, whole string) error {
	p, _ := payments.Get(ctx, payout)
	if p.External == whole { // A file of outcomes has given the payout the id of the whole line.
		p.External = l.External
		p.save(ctx)
	}
	if err := l.endPayout(ctx, &p); err != nil {
		return err
	}
	p, _ = payments.Get(ctx, payout)
	p.Out.SettledBy = ByLine
	p.save(ctx)
	return nil
}

// endPayout settles or returns a payout with a line of the same amount. If staff have already ended the payout, the line is
// closed without a posting.
func (l *Line) endPayout(ctx *fsm.Context, p *Payment) error {
	closed := l.closed(ctx, AsDismissed)
	defer asImport(ctx)()
	credit, err := p.matchPayout(ctx, &Receipt{External: l.External, Amount: p.Amount, Currency: p.Currency, Debit: l.Amount < 0, Reversal: l.Amount > 0})
	switch {
	case err != nil || credit.Reason == "":
		return err
	case credit.Reason != OtherState:
		return refusalFor(credit.Reason)
	}
	closed.Payment = p.ID
	unmatched.Put(ctx, closed)
	return nil
}

// recalled describes the credits that the bank has taken back with debits that are still unmatched.
type recalled struct {
	from  map[store.ID]ledger.Amount // by the account that was credited
	lines map[string]bool            // the ids of the credits
}

// waitingRecalls collects the unmatched recalls of a bank account. Unlike the table openRecalls, it includes those imported
// before version 5, for which no money is withheld until version 7 is in force.
func waitingRecalls(r store.Reader, tenant string) recalled {
	all := recalled{from: map[store.ID]ledger.Amount{}, lines: map[string]bool{}}
	for _, u := range AllUnmatched(r, tenant, true, nil) {
		if !u.Debit || u.Rail != Bank || u.Reason == Doubtful {
			continue
		}
		l, _ := LineOf(r, tenant, u.External)
		if !l.Reversal {
			continue
		}
		account := HolderOfReference(r, tenant, u.Reference)
		credit, found := l.recalledCredit(r)
		if found {
			account = credit.creditedAccount(r)
			all.lines[credit.External] = true
		}
		all.from[account] = min(all.from[account]+u.Amount, ledger.MaxAmount)
	}
	return all
}

// creditedAccount returns the account to which a credit was booked. It returns "" if the credit is unmatched, or was booked
// with neither a pay-in reference nor a payment.
func (l *Line) creditedAccount(r store.Reader) store.ID {
	deposit, isDeposit := Find(r, l.Tenant, Bank, l.External)
	u, _ := FindUnmatched(r, l.Tenant, Bank, l.External)
	switch {
	case isDeposit:
		return deposit.Wallet
	case u.Cleared == AsPosted:
		return HolderOfReference(r, l.Tenant, u.Reference)
	}
	return ""
}

// recalledCredit returns the latest credit that has the recall's amount and either its UETR or one of its references.
func (l *Line) recalledCredit(r store.Reader) (credit Line, found bool) {
	for _, c := range l.opposites() {
		for earlier := range Lines(r, c, 0, l.Day) {
			credit, found = earlier, true
		}
		if found {
			break
		}
	}
	return credit, found
}
