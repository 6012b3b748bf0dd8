package contract

import (
	"encoding/json"
	"fmt"
	"math/big"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/aevion/governance"
	"coffer/http/api"
	"coffer/http/api/clock/clocktest"
	"coffer/node"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// decision is what everybody reads of a vote that is closed.
type decision struct {
	Tally []struct {
		Choice string
		Votes  int64
		Weight json.Number
	}
	Rounds []struct {
		Tally      map[string]int64
		Eliminated string
	}
	TotalVotes    int64
	LedgerEntryID string
}

// ballot is a public one.
type ballot struct {
	VoterUserID, Choice string
	Ranking             []string
	Allocations         map[string]json.Number
}

const proposalText = `"title":"Where to build","summary":"One place for the new branch.","body":"The new branch is built where most want it."`

// propose opens a vote of ann.
func propose(t *testing.T, c *client, ann, admin apiUser, mode, options string, ends time.Time) string {
	t.Helper()
	body := fmt.Sprintf(`{%s,"voteMode":%q,"options":%s,"quorum":1}`, proposalText, mode, options)
	p := must[struct{ ID string }](t, c, "POST", "/api/qchaingov/proposals", ann.token, body)
	must[any](t, c, "POST", "/api/qchaingov/proposals/"+p.ID+"/open", admin.token, fmt.Sprintf(`{"votesCloseAt":%q}`, ends.Format(time.RFC3339Nano)))
	return p.ID
}

// citizens are users who exist before any vote is opened.
func citizens(t *testing.T, n *node.Node, count int) []apiUser {
	t.Helper()
	all := make([]apiUser, count)
	var signing sync.WaitGroup
	for i := range all {
		signing.Go(func() { all[i] = signUp(t, n, fmt.Sprint("citizen-", i)) })
	}
	signing.Wait()
	return all
}

// Everybody votes at once while two administrators close one vote, and the time of the
// others runs out. From what is public then, anybody can recompute what was decided.
func TestAnybodyCanCountTheBallots(t *testing.T) {
	t.Parallel()
	seed := testenv.Seed(t)
	clock := &clocktest.Clock{}
	n := startAPIOn(t, clock, t.TempDir(), nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	ann, admin, voters := signUp(t, n, "ann"), signUp(t, n, "admin"), citizens(t, n, 16)
	ends := clock.Now().Add(30 * time.Minute)
	options := []string{"north", "south", "east", "west"}
	votes := map[string]string{
		"yes-no-abstain": propose(t, c, ann, admin, "yes-no-abstain", "[]", clocktest.Now().Add(time.Hour)),
		"ranked-choice":  propose(t, c, ann, admin, "ranked-choice", `["north","south","east","west"]`, ends),
		"weighted":       propose(t, c, ann, admin, "weighted", `["north","south","east","west"]`, ends),
	}
	var calls sync.WaitGroup
	for i, voter := range voters {
		random := rand.New(rand.NewPCG(seed, uint64(i)))
		order := random.Perm(len(options))
		first, second := options[order[0]], options[order[1]]
		bodies := map[string]string{
			"yes-no-abstain": fmt.Sprintf(`{"choice":%q}`, []string{"yes", "no", "abstain"}[random.IntN(3)]),
			"ranked-choice":  fmt.Sprintf(`{"ranking":[%q,%q]}`, first, second),
			"weighted":       fmt.Sprintf(`{"allocations":{%q:0.%04d,%q:0.3}}`, first, 1+random.IntN(6999), second),
		}
		for mode, id := range votes {
			times := 1
			if i == 0 {
				times = 64
			}
			for range times {
				calls.Go(func() {
					r, err := c.do("POST", "/api/qchaingov/proposals/"+id+"/votes", voter.token, "", []byte(bodies[mode]))
					if err != nil || r.status >= http.StatusInternalServerError {
						t.Errorf("%s is answered %d %s %v", bodies[mode], r.status, r.body, err)
					}
				})
			}
		}
	}
	closes := make([]reply, 2)
	for i := range closes {
		calls.Go(func() {
			closes[i], _ = c.do("POST", "/api/qchaingov/proposals/"+votes["yes-no-abstain"]+"/close", admin.token, "", nil)
		})
	}
	calls.Wait()
	clock.Set(ends)
	if closes[0].status+closes[1].status != http.StatusOK+http.StatusNotFound {
		t.Errorf("two closes at once are answered %d %s and %d %s", closes[0].status, closes[0].body, closes[1].status, closes[1].body)
	}
	for mode, id := range votes {
		d := decided(t, c, id)
		if len(ballotsOf(t, c, id)) != int(d.TotalVotes) {
			t.Errorf("%s: %d ballots are public, %d were counted", mode, len(ballotsOf(t, c, id)), d.TotalVotes)
		}
		recount(t, c, d, ballotsOf(t, c, id))
	}
}

// decided waits for the result of a vote.
func decided(t *testing.T, c *client, id string) decision {
	t.Helper()
	for wait := time.Now().Add(patience); time.Now().Before(wait); time.Sleep(20 * time.Millisecond) {
		if p := must[struct{ Result *decision }](t, c, "GET", "/api/qchaingov/proposals/"+id, "", ""); p.Result != nil {
			return *p.Result
		}
	}
	t.Fatalf("%s is never decided", id)
	return decision{}
}

// ballotsOf reads all public ballots, page by page, and wants one of each voter.
func ballotsOf(t *testing.T, c *client, id string) (all []ballot) {
	t.Helper()
	voters := map[string]bool{}
	for cursor := ""; ; {
		page := must[struct {
			Votes      []ballot
			NextCursor string
		}](t, c, "GET", "/api/qchaingov/proposals/"+id+"/votes?limit=7&cursor="+cursor, "", "")
		for _, b := range page.Votes {
			if b.VoterUserID == "" || voters[b.VoterUserID] {
				t.Errorf("%q has voted twice, or is nobody", b.VoterUserID)
			}
			voters[b.VoterUserID] = true
		}
		all = append(all, page.Votes...)
		if cursor = page.NextCursor; cursor == "" {
			return all
		}
	}
}

// recount compares a decision, and its entry on the chain, with the ballots.
func recount(t *testing.T, c *client, d decision, ballots []ballot) {
	t.Helper()
	weights := map[string]*big.Rat{}
	for _, option := range d.Tally {
		weights[option.Choice] = new(big.Rat)
	}
	for _, b := range ballots {
		if b.Choice != "" {
			b.Allocations = map[string]json.Number{b.Choice: "1"}
		}
		for option, share := range b.Allocations {
			part, _ := new(big.Rat).SetString(share.String())
			weights[option].Add(weights[option], part)
		}
	}
	entry := must[struct {
		Entry struct {
			Meta struct{ Tally map[string]string }
		}
	}](t, c, "GET", "/api/veilnetx-ledger/entries/"+d.LedgerEntryID, "", "")
	for _, option := range d.Tally {
		for _, said := range []string{option.Weight.String(), entry.Entry.Meta.Tally[option.Choice]} {
			if weight, ok := new(big.Rat).SetString(said); !ok || weight.Cmp(weights[option.Choice]) != 0 {
				t.Errorf("%s has %q, its ballots say %s", option.Choice, said, weights[option.Choice].FloatString(4))
			}
		}
	}
	var out []string
	for i, round := range d.Rounds {
		piles := map[string]int64{}
		for _, b := range ballots {
			if at := slices.IndexFunc(b.Ranking, func(option string) bool { return !slices.Contains(out, option) }); at >= 0 {
				piles[b.Ranking[at]]++
			}
		}
		for option, votes := range round.Tally {
			if piles[option] != votes {
				t.Errorf("round %d: %s has %d votes, its ballots say %d", i+1, option, votes, piles[option])
			}
		}
		out = append(out, round.Eliminated)
	}
}

// More ballots than one command counts are left to the leader, and whoever closes the vote
// gets the whole answer all the same, again under the same key. The author hears of it.
func TestClosingWaitsForTheCount(t *testing.T) {
	t.Parallel()
	n := startAPI(t, nil)
	c := newClient(n.URL())
	t.Cleanup(c.close)
	ann, admin, voters := signUp(t, n, "ann"), signUp(t, n, "admin"), citizens(t, n, 101)
	id := propose(t, c, ann, admin, "yes-no-abstain", "[]", clocktest.Now().Add(time.Hour))
	var voting sync.WaitGroup
	for _, voter := range voters {
		voting.Go(func() {
			who := fsm.Actor{Kind: fsm.User, ID: voter.id, Session: voter.session, Tenant: identity.AEVION}
			if _, err := governance.CastVote.Submit(askedBy(t, who), n, governance.Vote{Proposal: store.ID(id), Choice: "yes"}); err != nil {
				t.Error(err)
			}
		})
	}
	voting.Wait()
	var answers []string
	for _, query := range []string{"?dryRun=true", "", ""} {
		r, err := c.do("POST", "/api/qchaingov/proposals/"+id+"/close"+query, admin.token, "key"+query, nil)
		if err != nil || r.status != http.StatusOK || !strings.Contains(string(r.body), `"outcome":"passed","tally":[{"choice":"yes","votes":101,`) {
			t.Fatalf("closing%s is answered %d %s %v", query, r.status, r.body, err)
		}
		answers = append(answers, string(r.body))
	}
	if answers[1] != answers[2] {
		t.Errorf("one answer is\n%s\nthe next\n%s", answers[1], answers[2])
	}
	var heard []string
	told(t, n, func(m api.Message, data []byte) {
		if m.User == store.ID(ann.id) {
			heard = append(heard, m.Type)
			want := map[string]string{"proposal.opened": `"status":"open","outcome":null,`, "proposal.passed": `"status":"executed","outcome":"passed",`}[m.Type]
			if !strings.Contains(string(data), want) || !strings.Contains(string(data), `"title":"Where to build"`) {
				t.Errorf("%s brings %s", m.Type, data)
			}
		}
	})
	if want := []string{"proposal.opened", "proposal.passed"}; !slices.Equal(heard, want) {
		t.Errorf("the author hears of %v, want %v", heard, want)
	}
}
