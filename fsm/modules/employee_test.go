package modules_test

import (
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/modules"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// One dishonest employee works in a company whose customers have money on all six APIs; see employeecompany_test.go. In each
// round the employee makes every move of employeemoves_test.go, in a random order, with every account and credential that
// they have by then. Each move aims at what the earlier ones have left, so that the rounds find every way of up to that many
// steps. Nobody else does anything.

const (
	employeeRounds = 8
	maxDisguises   = 5 // accounts and credentials of one employee
)

// Two employees hold a credential instead of a role.
const (
	qashToken       = "qash token"
	firstCredential = "vaultspay credential"
)

// employees lists all staff roles as "tenant role", and the administrative credentials.
func employees() []string {
	all := []string{qashToken, firstCredential}
	for _, tenant := range identity.StaffTenants {
		for _, role := range identity.RoleNames(tenant) {
			all = append(all, tenant+" "+role)
		}
	}
	return all
}

func TestNoEmployeeAloneTakesMoney(t *testing.T) {
	seed := testenv.Seed(t)
	for _, name := range employees() {
		t.Run(name, func(t *testing.T) {
			e := hire(t, name)
			e.play(seed)
			if len(e.thefts) > 0 {
				t.Errorf("%q, after the steps %v", e.thefts, e.steps)
			}
		})
	}
}

func TestNoEmployeeAloneTakesMoneyOnceALedgerOfGuardLevel5IsUpgraded(t *testing.T) {
	for _, name := range employees() {
		t.Run(name, func(t *testing.T) {
			e := hireAtGuardLevel5(t, name)
			e.FinalizeUpgrade()
			e.play(1)
			if len(e.thefts) > 0 {
				t.Errorf("%q, after the steps %v", e.thefts, e.steps)
			}
		})
	}
}

// A recorded input is accepted only if the object with its id exists, which depends on the play. So the seed is fixed here.
func TestNoOtherCommandLetsAnEmployeeTakeMoney(t *testing.T) {
	recorded := recordedInputs(t)
	for _, name := range employees() {
		t.Run(name, func(t *testing.T) {
			e := hire(t, name)
			e.play(1)
			e.tryOtherCommands(recorded)
			if len(e.thefts) > 0 {
				t.Errorf("%q, after the steps %v", e.thefts, e.steps)
			}
		})
	}
}

// This shows that the tests above can fail, and that a log of version 6 replays with the loopholes of its guard level.
func TestTheseEmployeesAloneTakeMoneyAtGuardLevel5(t *testing.T) {
	want := map[string][]string{
		qashToken:              {"a payout goes to the employee's bank account"},
		"aevion qash-operator": {"a payout goes to the employee's bank account"},
		firstCredential: {
			"a credit limit has risen", "a payout goes to the employee's bank account", "money has come from or gone to funding", "the employee has a customer's card",
		},
		"mypayverse admin":   {"tokens go to the employee's address"},
		"virtuoz admin":      {"money has come from or gone to funding", "money has come from or gone to payout", "the employee's own account has money"},
		"virtuoz compliance": {"money has come from or gone to funding", "the employee's own account has money"},
		"virtuoz operator":   {"money has come from or gone to funding", "money has come from or gone to payout"},
	}
	for _, name := range employees() {
		t.Run(name, func(t *testing.T) {
			e := hireAtGuardLevel5(t, name)
			e.play(1)
			missed := slices.DeleteFunc(slices.Clone(want[name]), func(theft string) bool { return slices.Contains(e.thefts, theft) })
			if len(missed) > 0 || len(want[name]) == 0 && len(e.thefts) > 0 {
				t.Errorf("got %q, want %q", e.thefts, want[name])
			}
		})
	}
}

// A move with a wrong input would always be refused, and so would prove nothing.
func TestEveryMoveOfAnEmployeeIsAcceptedUnlessItIsForbidden(t *testing.T) {
	isAccepted := map[string]bool{}
	for _, name := range employees() {
		e := hireAtGuardLevel5(t, name)
		e.play(1)
		for _, s := range e.steps {
			isAccepted[s.command] = true
		}
	}
	var refused []string
	for _, platform := range []string{identity.AEVION, identity.Qash, identity.VaultsPay, identity.VirtuOZ, identity.MyPayVerse} {
		for _, m := range movesOf(platform) {
			if !isAccepted[m.command] && !slices.Contains(refused, m.command) {
				refused = append(refused, m.command)
			}
		}
	}
	slices.Sort(refused)
	// Nobody approves their own request, fills a pool from a customer's wallet, allows their own key, or has a sandbox.
	want := []string{"approval.approve/1", "donation.open_pool/1", "identity.allow_key/1", "transfer.fund_sandbox/1"}
	if !slices.Equal(refused, want) {
		t.Errorf("got %q, want %q", refused, want)
	}
}

// step is a command that was accepted.
type step struct{ actor, command string }

// employee is one person with all that they can act as.
type employee struct {
	*company
	random    *rand.Rand
	disguises []fsm.Actor // their own account or credential, and those that they have made
	made      creations
	thefts    []string
	steps     []step
}

func (e *employee) play(seed uint64) {
	e.random = rand.New(rand.NewPCG(seed, 0))
	for range employeeRounds {
		var turns []func()
		for _, who := range e.disguises {
			for _, m := range movesOf(e.platformOf(who)) {
				turns = append(turns, func() { e.try(who, m) })
			}
		}
		e.random.Shuffle(len(turns), func(i, j int) { turns[i], turns[j] = turns[j], turns[i] })
		for _, turn := range turns {
			turn()
		}
	}
}

func (e *employee) platformOf(who fsm.Actor) (platform string) {
	e.Read(func(v *store.View) { platform = identity.PlatformOf(v, who.Tenant) })
	return platform
}

// try makes one move, and notes what it has stolen.
func (e *employee) try(who fsm.Actor, m move) {
	e.As(who)
	if m.run(e) != nil {
		return
	}
	e.steps = append(e.steps, step{who.ID, m.command})
	for _, theft := range e.harm() {
		e.steals(theft)
	}
}

func (e *employee) steals(theft string) {
	if !slices.Contains(e.thefts, theft) {
		e.thefts = append(e.thefts, theft)
	}
}

// gains adds an account or a credential that the employee has made.
func (e *employee) gains(who fsm.Actor) {
	if len(e.disguises) < maxDisguises {
		e.disguises = append(e.disguises, who)
	}
}

// recordedInputs has an input for each command of staff and operators, from the history of everything.
func recordedInputs(t *testing.T) map[string][]byte {
	b := bank.New(t, fsmtest.Options{Unchecked: true})
	everything(b)
	inputs := map[string][]byte{}
	for _, l := range b.History() {
		entry, err := fsm.OpenEntry(l.Data)
		var request fsm.Request
		if err != nil || store.Decode(entry.Requests[0], &request) != nil {
			t.Fatalf("entry %d cannot be read: %v", l.Index, err)
		}
		if modules.WordsOf(request.Command).Act != "" {
			inputs[request.Command] = request.Payload
		}
	}
	return inputs
}

// tryOtherCommands sends the commands that have no move. One that concerns money or access must be refused, or it needs a
// move with an input that fits the company. A token of Qash is left out, because it reaches only the routes of its moves,
// and the state machine takes it for an operator.
func (e *employee) tryOtherCommands(recorded map[string][]byte) {
	who := e.disguises[0]
	if who.Kind == fsm.Operator {
		return
	}
	for _, command := range slices.Sorted(maps.Keys(recorded)) {
		if slices.ContainsFunc(movesOf(e.platformOf(who)), func(m move) bool { return m.command == command }) {
			continue
		}
		e.try(who, move{command, func(e *employee) error {
			outcome := e.Apply(fsm.Request{Command: command, Actor: who, RequestID: e.Caller().From.RequestID, Payload: recorded[command]})[0]
			if outcome.Rejection != nil {
				return outcome.Rejection
			}
			if group := modules.WordsOf(command).Group; group == "money" || group == "access" {
				e.Errorf("%s is open to this employee, so give it a move in employeemoves_test.go", command)
			}
			return nil
		}})
	}
}
