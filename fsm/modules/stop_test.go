package modules_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/store"
)

// Each entry of the histories that lowers a stake is tried again on the state before it: with screening on and its
// subject clear, then under review, then blocked.
func TestNoCommandTakesMoneyFromWhomScreeningStopsUnlessItBooksAFact(t *testing.T) {
	passed := map[string]bool{}
	for _, try := range allTakings(t) {
		t.Run(try.name(), func(t *testing.T) {
			if lost, _ := try.with(t, screening.Clear); !lost {
				t.Fatal("it takes nothing although its subject is clear, so a refusal would prove nothing")
			}
			for _, standing := range []screening.SubjectStatus{screening.Review, screening.Blocked} {
				if try.judge(t, standing) {
					passed[try.command] = true
				}
			}
		})
	}
	for name := range handlers(t) {
		command, _, _ := strings.Cut(name, "/")
		if mayPassStops(command) && !passed[command] {
			t.Errorf("%s passes no stop: take it off its list", command)
		}
	}
}

// This quick form belongs to make test. It tries each command once for each kind of subject, which is under review.
// A new command fails here until stopclass_test.go has it.
func TestNoCommandTakesMoneyFromWhomScreeningStopsAtItsFirstTry(t *testing.T) {
	took, tried := map[string]bool{}, map[string]bool{}
	for _, try := range allTakings(t) {
		if tried[try.name()] {
			continue
		}
		tried[try.name()] = true
		took[try.command] = true
		t.Run(try.name(), func(t *testing.T) { try.judge(t, screening.Review) })
	}
	for name := range handlers(t) {
		command, _, _ := strings.Cut(name, "/")
		switch {
		case !mayPassStops(command) && took[command] && !listed(obeysStops, command):
			t.Errorf("%s takes money: list it in obeysStops", command)
		case listed(obeysStops, command) && !took[command]:
			t.Errorf("%s takes no money in any history: let it do so in waysRound", command)
		case took[command] == listed(takesNothing, command):
			t.Errorf("%s belongs in takesNothing unless it takes money, which everything or waysRound then has to show", command)
		}
	}
}

// taking is a request that has lowered a stake of a subject.
type taking struct {
	history []*raft.Log // before it
	at      store.Time
	request fsm.Request
	command string // without its version; of a wish that is carried out, that of the wish
	from    screening.Ref
	key     fsm.Actor // of the ledger of a party
}

func (try *taking) name() string { return try.command + " from a " + string(try.from.Kind) }

// judge reports whether the request takes money in spite of a stop, and fails the test if it may not.
func (try *taking) judge(t *testing.T, standing screening.SubjectStatus) bool {
	lost, c := try.with(t, standing)
	switch {
	case !lost, staysHere[try.command] != "":
	case happenedOutside[try.command] == "":
		t.Errorf("it takes money in spite of %s: let it ask wallet.Stopped, or list it in happenedOutside", standing)
	case len(c.Booked) == 0:
		t.Errorf("it is not noted in the case that is %s", c.Status)
	}
	return lost
}

func mayPassStops(command string) bool {
	return happenedOutside[command] != "" || staysHere[command] != ""
}

func allTakings(t *testing.T) []taking {
	return append(takings(t, everything), takings(t, waysRound)...)
}

func replayed(t *testing.T, history []*raft.Log) *bank.Bank {
	b := bank.New(t, fsmtest.Options{Unchecked: true})
	for _, l := range history[len(b.History()):] {
		b.Deliver(b.Log(l.Type, l.Data))
	}
	return b
}

func takings(t *testing.T, story func(*bank.Bank)) (all []taking) {
	recorded, ahead := bank.New(t, fsmtest.Options{Unchecked: true}), bank.New(t, fsmtest.Options{Unchecked: true})
	story(recorded)
	history, keys, before := recorded.History(), map[string]fsm.Actor{}, stakesOf(ahead)
	for at := len(ahead.History()); at < len(history); at++ {
		entry, err := fsm.OpenEntry(history[at].Data)
		var request fsm.Request
		if err != nil || store.Decode(entry.Requests[0], &request) != nil {
			t.Fatalf("entry %d cannot be read: %v", at, err)
		}
		if request.Actor.Kind == fsm.Key {
			keys[request.Actor.Tenant] = request.Actor
		}
		ahead.Deliver(ahead.Log(history[at].Type, history[at].Data))
		after := stakesOf(ahead)
		for loser := range after.losers(before) {
			all = append(all, taking{history[:at], entry.Time, request, commandOf(ahead, &request), loser, keys[loser.Tenant]})
		}
		before = after
	}
	return all
}

func commandOf(b *bank.Bank, r *fsm.Request) string {
	name := r.Command
	var decided approval.Decide
	if name == approval.ApproveWish.Name && store.Decode(r.Payload, &decided) == nil {
		b.Read(func(v *store.View) {
			w, _ := approval.Get(v, r.Actor.Tenant, decided.ID)
			name = w.Act.Command
		})
	}
	command, _, _ := strings.Cut(name, "/")
	return command
}

// with applies the request while its subject has a standing and all else is clear. It returns the subject's case too.
// The machine is strict, so a refusal that the command does not declare fails the test.
func (try *taking) with(t *testing.T, standing screening.SubjectStatus) (lost bool, c screening.Case) {
	b := replayed(t, try.history)
	for range 2 * len(try.history) {
		b.Caller() // These request ids are those of the history.
	}
	b.Clock = try.at
	b.ImportList()
	subject := try.from
	if subject.Kind == screening.Party {
		party := bank.By(b, try.key, book.PutParty, book.Naming{Name: "owner", Who: book.Who{Facts: "hash"}, Accounts: []string{string(subject.ID)}})
		subject = party.Ref()
	}
	before := stakesOf(b)
	for _, payout := range before.payouts {
		b.Check(payout)
	}
	b.PassChecks()
	if standing != screening.Clear {
		b.Stop(subject)
	}
	if standing == screening.Blocked {
		b.Decide(subject.ID, screening.Block)
	}
	b.Apply(try.request)
	b.PassChecks()
	b.CheckInvariants()
	return stakesOf(b).losers(before)[try.from], b.CaseOf(subject.ID)
}

func listed(byDomain map[string]string, command string) bool {
	domain, verb, _ := strings.Cut(command, ".")
	return slices.Contains(strings.Fields(byDomain[domain]), verb)
}
