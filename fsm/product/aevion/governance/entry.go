package governance

import (
	"strconv"
	"strings"

	"coffer/fsm/ledger"
)

// entry is the decision as the chain holds it, with the full tally. It moves no money.
func (p *Proposal) entry(t *Tally) *ledger.Transaction {
	public := []ledger.Member{
		ledger.Text("proposalId", string(p.ID)), ledger.Text("voteMode", string(p.Mode)), ledger.Text("outcome", string(p.Outcome)),
		ledger.Value("tally", tallyObject(p.Options, t.Poll.Counted())), ledger.Number("totalVotes", t.Poll.Ballots),
		ledger.Number("eligibleVoters", p.Electorate.Size), ledger.Text("achieved", Decimal(p.Result.Achieved, 2)),
	}
	if len(t.Rounds) > 0 {
		public = append(public, ledger.Value("rounds", roundList(t.Rounds)))
	}
	return &ledger.Transaction{
		Tenant: p.Tenant, Module: p.Booking.Module, Kind: "governance-decision", Currency: "KZT", From: string(p.ID), Actor: p.EndedBy, Public: public,
	}
}

// Counted is what each option has, as everybody reads it.
func (p *Poll) Counted() []string {
	all := make([]string, len(p.Votes))
	for i := range all {
		if len(p.Weights) > 0 {
			all[i] = Decimal(p.Weights[i], 4)
		} else {
			all[i] = strconv.FormatInt(p.Votes[i], 10)
		}
	}
	return all
}

// tallyObject names what each option has. Names of members are ASCII on the chain, so other
// letters are written as Go escapes them in a string.
func tallyObject(options, counted []string) string {
	members := make([]ledger.Member, len(options))
	for i, option := range options {
		name := strconv.QuoteToASCII(option)
		members[i] = ledger.Text(name[1:len(name)-1], counted[i])
	}
	return string(ledger.WithMembers([]byte("{}"), members...))
}

// roundList has the votes of each round, in the order of the proposal's options.
func roundList(rounds []Round) string {
	var list strings.Builder
	for i, round := range rounds {
		separator := "[["
		if i > 0 {
			separator = "],["
		}
		for _, votes := range round.Votes {
			list.WriteString(separator)
			list.WriteString(strconv.FormatInt(votes, 10))
			separator = ","
		}
	}
	return list.String() + "]]"
}

// Decimal writes a number that counts parts of ten to the power of places.
func Decimal(number int64, places int) string {
	digits := strconv.FormatInt(number, 10)
	if missing := places + 1 - len(digits); missing > 0 {
		digits = strings.Repeat("0", missing) + digits
	}
	return digits[:len(digits)-places] + "." + digits[len(digits)-places:]
}
