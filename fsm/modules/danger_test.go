package modules_test

import (
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/store"
)

func manualPage(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("../../docs/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// commandLine returns the commands that can be run, from the page that is generated from their declarations.
func commandLine(t *testing.T) (commands []string) {
	headings := regexp.MustCompile(`(?m)^#+ coffer (.+)$`).FindAllStringSubmatch(manualPage(t, "reference/commands.md"), -1)
	for _, heading := range headings {
		isGroup := slices.ContainsFunc(headings, func(other []string) bool { return strings.HasPrefix(other[1], heading[1]+" ") })
		if !isGroup {
			commands = append(commands, heading[1])
		}
	}
	return commands
}

func TestEveryCommandIsClassifiedByItsDanger(t *testing.T) {
	dangerous := slices.Concat(slices.Collect(maps.Keys(takesTwo)), onFiles)
	classified := slices.Concat(dangerous, slices.Concat(slices.Collect(maps.Values(takesOne))...))
	commands := commandLine(t)
	for _, command := range commands {
		at := slices.Index(classified, command)
		if at < 0 {
			t.Errorf("coffer %s is in no list of dangerclass_test.go: can it credit money, let it leave, or weaken a check?", command)
			continue
		}
		classified = slices.Delete(classified, at, at+1)
	}
	if len(classified) > 0 {
		t.Errorf("%q stand in two lists, or are no command lines: declare a new one in node/command, and run make golden", classified)
	}
	page := manualPage(t, "operate/dual-control.md")
	for _, command := range dangerous {
		if !strings.Contains(page, "`"+command+"`") {
			t.Errorf("dual-control.md does not name `%s`", command)
		}
	}
}

func TestEverySettingIsClassifiedByItsDanger(t *testing.T) {
	for _, s := range settings.All() {
		isGuarded := s.Danger() != ""
		if isGuarded == slices.Contains(strings.Fields(harmlessSettings), s.Name) {
			t.Errorf("%s must either have a danger or stand in harmlessSettings", s.Name)
		}
	}
}

func TestAKeyWithADangerousScopeTakesTwoOperators(t *testing.T) {
	listed := regexp.MustCompile("`--scope`.*What the key may do: ([^.]+)").FindStringSubmatch(manualPage(t, "reference/commands.md"))
	withoutExplanations := regexp.MustCompile(` \([^)]*\)`).ReplaceAllString(listed[1], "")
	scopes := regexp.MustCompile(`, | or `).Split(withoutExplanations, -1)
	b := bank.New(t, fsmtest.Options{})
	b.Equal(slices.Sorted(slices.Values(scopes)), slices.Sorted(maps.Keys(scopeDangers)))
	b.CreateLedger("shop")
	b.SwitchDualControlOn()
	b.As(bank.FirstOperator)
	for _, scope := range scopes {
		order := book.KeyOrder{Ledger: "shop", Key: identity.NewKey{Prefix: "key", Scopes: []string{scope}, Hash: scope}}
		if waits := fsm.ErrSecondOperator.Is(bank.Submit(b, book.IssueKey, order)); waits != (scopeDangers[scope] != "") {
			t.Errorf("a key with %s can %q, and waits: %t", scope, scopeDangers[scope], waits)
		}
	}
}

// Requests of operators in the histories are tried again on the state before them, under dual control.
func TestOneOperatorCannotCarryOutADangerousCommand(t *testing.T) {
	unproven := map[string]bool{}
	for _, g := range takesTwo {
		unproven[g.waits] = true
	}
	for _, story := range []func(*bank.Bank){dangers, everything} {
		recorded := bank.New(t, fsmtest.Options{Unchecked: true})
		story(recorded)
		history := recorded.History()
		for at, l := range history {
			entry, err := fsm.OpenEntry(l.Data)
			var request fsm.Request
			if err != nil || store.Decode(entry.Requests[0], &request) != nil {
				continue
			}
			command, _, _ := strings.Cut(request.Command, "/")
			isAtSocket := request.Actor.Kind == fsm.Operator && request.Actor.Tenant == ""
			if isAtSocket && unproven[command] && waitsForSecond(t, history[:at], entry.Time, request) {
				delete(unproven, command)
			}
		}
	}
	for command := range unproven {
		t.Errorf("%s waits for no second operator: set Operators in its guard, and let dangers or everything submit it", command)
	}
}

// waitsForSecond reports whether a request is refused to one operator, however often they try. It must then pass for another.
func waitsForSecond(t *testing.T, history []*raft.Log, at store.Time, request fsm.Request) bool {
	b := replayed(t, history)
	for range 2 * len(history) {
		b.Caller() // These request ids are those of the history.
	}
	b.Clock = at
	b.SwitchDualControlOn()
	try := func(who fsm.Actor) *fsm.Rejection {
		request.Actor = who
		request.RequestID = fsm.NewRequestID()
		return b.Apply(request)[0].Rejection
	}
	for range 2 {
		if refusal := try(bank.FirstOperator); refusal == nil || refusal.Code != fsm.ErrSecondOperator.Code {
			return false
		}
	}
	if refusal := try(bank.SecondOperator); refusal != nil {
		t.Errorf("%s is refused to the second operator: %v", request.Command, refusal)
	}
	return true
}

// dangers is a history of the dangerous acts that everything leaves out.
func dangers(b *bank.Bank) {
	b.Set("QPAYNET_MAX_TRANSFER", "7")
	bank.By(b, bank.Root, settings.UpdateSettings, settings.Update{By: "operator", Changes: []settings.Change{{Name: "QPAYNET_MAX_TRANSFER", Reset: true}}})
	bank.By(b, bank.Root, payment.EndUnmatched, payment.Ending{ID: waitingDebit(b, identity.AEVION, "KZT"), Reason: "sealed"})
	b.CreateLedger("shop")
	bank.By(b, bank.Root, book.IssueKey, book.KeyOrder{Ledger: "shop", Key: bank.LedgerKey})
	mount := b.ArchiveAway()
	mount()
	b.ImportList()
	bank.By(b, bank.Root, screening.Switch, b.NextVersion("own", screening.OnlyReview))
}
