package reputation_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/outbox"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// service acts as a holder of the service key from now on.
func service(b *bank.Bank) *bank.Bank {
	b.As(fsm.Actor{Kind: fsm.Service, Tenant: identity.AEVION, ID: "ztide"})
	return b
}

func ingest(b *bank.Bank, user string, weight int64) reputation.Added {
	b.Helper()
	return fsmtest.Must(b.Machine, reputation.IngestEvent, reputation.Ingest{
		User: store.ID(user), Kind: "helpful-comment", Source: "external", Weight: weight, Meta: `{"n":1}`})
}

func TestEveryRejectionOfReputationIsReached(t *testing.T) {
	bank.CheckRefusals(t, "reputation.", []bank.Refusal{
		bank.On("reputation.ingest/1", "forbidden", func(b *bank.Bank) error {
			b.Set("ZTIDE_ADMIN_EMAILS", "admin@example.org")
			b.Register("ann@example.org")
			return bank.Submit(b, reputation.IngestEvent, reputation.Ingest{User: "u"})
		}),
		bank.On("reputation.claim_streak/1", "auth_required", func(b *bank.Bank) error {
			return bank.Submit(service(b), reputation.ClaimStreak, reputation.Claim{Kind: "streak", Source: "bank", Weight: 1})
		}),
		bank.On("reputation.claim_streak/1", "streak_cooldown", func(b *bank.Bank) error {
			b.Register("ann@example.org")
			fsmtest.Must(b.Machine, reputation.ClaimStreak, reputation.Claim{Kind: "streak", Source: "bank", Weight: 1})
			return bank.Submit(b, reputation.ClaimStreak, reputation.Claim{Kind: "streak", Source: "bank", Weight: 1})
		}),
		bank.On("reputation.close_days/1", "not_permitted", func(b *bank.Bank) error {
			return bank.Submit(service(b), reputation.CloseDays, fsm.Nothing{})
		}),
	})
}

func TestWhoMayIngest(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	in := reputation.Ingest{User: "usr_any", Kind: "bureau-cert", Source: "bureau", Weight: 10}
	for _, who := range []fsm.Actor{{Tenant: identity.AEVION}, {Kind: fsm.Node, ID: "n"}, {Kind: fsm.Operator, ID: "o"}} {
		b.As(who)
		fsmtest.Rejects(b.Machine, reputation.IngestEvent, in, identity.ErrForbidden)
	}
	b.As(b.Admin())
	fsmtest.Must(b.Machine, reputation.IngestEvent, in)
	fsmtest.Must(service(b).Machine, reputation.IngestEvent, in)
	b.Equal(b.Score("usr_any"), int64(20))
}

func TestTheLadder(t *testing.T) {
	b := service(bank.New(t, fsmtest.Options{}))
	score := int64(0)
	for _, step := range []struct {
		to             int64
		previous, rank string
		next           int64
	}{
		{-7, "seedling", "seedling", 50}, {0, "seedling", "seedling", 50}, {49, "seedling", "seedling", 50}, {50, "seedling", "sprout", 140},
		{139, "sprout", "sprout", 140}, {142, "sprout", "steady", 500}, {132, "steady", "sprout", 140}, {140, "sprout", "steady", 500},
		{1499, "steady", "strong", 1500}, {1500, "strong", "titan", 0}, {-1_000_000, "titan", "seedling", 50}, {2000, "seedling", "titan", 0},
	} {
		got := ingest(b, "usr_1", step.to-score)
		score = step.to
		b.Equal([]any{got.Score, got.Previous.ID, got.Rank.ID, got.Rank.Next}, []any{step.to, step.previous, step.rank, step.next})
		b.Read(func(v *store.View) {
			last := outbox.At(v, outbox.Length(v)-1)
			b.Equal(last.Kind, "reputation.scored")
			before := outbox.At(v, max(outbox.Length(v), 2)-2)
			b.Equal(before.Kind == "reputation.rank_changed" && before.At == last.At, step.previous != step.rank)
			rank, _ := last.Facts[4], 0
			b.Equal(rank, fsm.Text("newRank", step.rank))
		})
	}
}

// 139 and three more: the contract's example.
func TestAPromotionAndADemotion(t *testing.T) {
	b := service(bank.New(t, fsmtest.Options{}))
	ingest(b, "usr_1", 139)
	up := ingest(b, "usr_1", 3)
	b.Equal([]any{up.Score, up.Previous.ID, up.Rank}, []any{int64(142), "sprout", reputation.Rank{ID: "steady", Min: 140, Next: 500}})
	down := ingest(b, "usr_1", -10)
	b.Equal([]any{down.Score, down.Previous.ID, down.Rank.ID}, []any{int64(132), "steady", "sprout"})
}

func TestTheLadderIsASetting(t *testing.T) {
	b := service(bank.New(t, fsmtest.Options{}))
	ingest(b, "usr_1", 10)
	b.Set("ZTIDE_RANKS", "drop:0,river:10")
	b.Read(func(v *store.View) {
		b.Equal(reputation.Ladder(v), []reputation.Rank{{ID: "drop", Next: 10}, {ID: "river", Min: 10}})
		b.Equal(reputation.RankOf(reputation.Ladder(v), 10).ID, "river")
		b.Equal(reputation.RankOf(reputation.Ladder(v), -5).ID, "drop")
	})
	service(b)
	b.Equal(ingest(b, "usr_1", 1).Previous.ID, "river")
	b.Set("ZTIDE_RANKS", "only:0")
	service(b)
	b.Equal(ingest(b, "usr_1", 1).Rank, reputation.Rank{ID: "only"})
}

func TestTheLoginStreakHasACooldown(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann := b.Register("ann@example.org")
	first := fsmtest.Must(b.Machine, reputation.ClaimStreak, reputation.Claim{Kind: "streak", Source: "bank", Weight: 1})
	b.Equal([]any{first.Score, first.At}, []any{int64(1), b.Clock})
	next := b.Clock + store.Time(20*store.Hour)
	b.Clock = next - 2
	refused := fsmtest.Rejects(b.Machine, reputation.ClaimStreak, reputation.Claim{Kind: "streak", Source: "bank", Weight: 1}, reputation.ErrCooldown)
	at, _ := refused.Detail("nextAvailableAt")
	b.Equal(at.Text, next.String())
	second := fsmtest.Must(b.Machine, reputation.ClaimStreak, reputation.Claim{Kind: "streak", Source: "bank", Weight: 1})
	b.Equal([]any{second.Score, second.At}, []any{int64(2), next})
	bob := b.Register("bob@example.org") // everybody has their own
	fsmtest.Must(b.Machine, reputation.ClaimStreak, reputation.Claim{Kind: "streak", Source: "bank", Weight: 1})
	b.Equal([]int64{b.Score(ann.ID), b.Score(bob.ID)}, []int64{2, 1})
	service(b)
	ingest(b, ann.ID, 5) // other events do not start it again
	b.As(ann)
	b.Clock = next + store.Time(20*store.Hour)
	fsmtest.Must(b.Machine, reputation.ClaimStreak, reputation.Claim{Kind: "streak", Source: "bank", Weight: 1})
	b.Read(func(v *store.View) {
		e := reputation.Recent(v, identity.AEVION, store.ID(ann.ID), 1)[0]
		b.Equal([]any{e.Kind, e.Source, e.Weight}, []any{"streak", "bank", int64(1)})
	})
}

// standing is what the leaderboard orders by.
type standing struct {
	user   string
	score  int64
	lastAt store.Time
}

func TestTheLeaderboardIsInOrder(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 0))
	b := service(bank.New(t, fsmtest.Options{FlushBytes: 16 << 10}))
	model := map[string]standing{}
	var weights []int64
	for range 250 {
		user, weight := fmt.Sprint("usr_", random.IntN(25)), int64(random.IntN(9)-4)
		ingest(b, user, weight)
		weights = append(weights, weight)
		s := model[user]
		model[user] = standing{user, s.score + weight, b.Clock}
	}
	var want []standing
	for _, s := range model {
		want = append(want, s)
	}
	slices.SortFunc(want, func(a, b standing) int {
		if a.score != b.score {
			return int(b.score - a.score)
		}
		if a.lastAt != b.lastAt {
			return int(a.lastAt - b.lastAt)
		}
		return strings.Compare(a.user, b.user)
	})
	b.Read(func(v *store.View) {
		var got []standing
		var plain []int64
		for s := range reputation.Leaders(v, identity.AEVION, math.MaxInt64) {
			got = append(got, standing{string(s.User), s.Score, s.LastAt})
		}
		b.Equal(slices.Equal(got, want), true)
		for i, s := range want { // from any score on, all that have it come first
			if i > 0 && want[i-1].score == s.score {
				continue
			}
			for from := range reputation.Leaders(v, identity.AEVION, s.score) {
				b.Equal(string(from.User), s.user)
				break
			}
		}
		var sum int64
		for score := range reputation.AllScores(v, identity.AEVION) {
			plain = append(plain, score)
		}
		for i := range want {
			b.Equal(plain[i], want[i].score)
			sum += want[i].score
		}
		b.Equal(reputation.TotalsOf(v, identity.AEVION), reputation.Totals{Tenant: identity.AEVION, Users: int64(len(want)), Events: 250, Weight: sum})
		var all []int64
		for e := range reputation.Since(v, identity.AEVION, 0) {
			all = append(all, e.Weight)
		}
		b.Equal(all, weights)
	})
}

func TestEventsSinceATime(t *testing.T) {
	b := service(bank.New(t, fsmtest.Options{}))
	var times []store.Time
	for range 20 {
		ingest(b, "usr_1", 1)
		times = append(times, b.Clock)
		b.Advance(store.Minute)
	}
	b.Read(func(v *store.View) {
		since := func(at store.Time) int64 {
			count := int64(0)
			for range reputation.Since(v, identity.AEVION, at) {
				count++
			}
			b.Equal(reputation.CountSince(v, identity.AEVION, at), count)
			return count
		}
		b.Equal(since(0), int64(20))
		for i, at := range times {
			b.Equal([]int64{since(at - 1), since(at), since(at + 1)}, []int64{20 - int64(i), 20 - int64(i), 19 - int64(i)})
		}
		b.Equal(since(1<<62), int64(0))
	})
	empty := bank.New(t, fsmtest.Options{Unchecked: true})
	empty.Read(func(v *store.View) { b.Equal(reputation.CountSince(v, identity.AEVION, 5), int64(0)) })
}

// The same name is somebody else in each tenant, and nobody is on a list of
// another one.
func TestATenantHasScoresOfItsOwn(t *testing.T) {
	b := service(bank.New(t, fsmtest.Options{}))
	far := fsm.Actor{Kind: fsm.Service, Tenant: identity.VirtuOZ, ID: "far"}
	near := b.Actor
	for _, who := range []fsm.Actor{near, far, far, near, far} {
		b.As(who)
		ingest(b, "ann", 10)
	}
	ingest(b, "far-only", 1)
	b.Read(func(v *store.View) {
		for tenant, want := range map[string][]reputation.Score{
			identity.AEVION:     {{User: "ann", Score: 20, Events: 2}},
			identity.VirtuOZ:    {{User: "ann", Score: 30, Events: 3}, {User: "far-only", Score: 1, Events: 1}},
			identity.MyPayVerse: nil,
		} {
			var leaders []reputation.Score
			totals := reputation.Totals{Tenant: tenant}
			for s := range reputation.Leaders(v, tenant, math.MaxInt64) {
				b.Equal(s, reputation.Of(v, tenant, s.User))
				b.Equal(len(reputation.Recent(v, tenant, s.User, 9)), int(s.Events))
				leaders = append(leaders, reputation.Score{User: s.User, Score: s.Score, Events: s.Events})
				totals.Users, totals.Events, totals.Weight = totals.Users+1, totals.Events+s.Events, totals.Weight+s.Score
			}
			b.Equal(leaders, want)
			b.Equal(reputation.TotalsOf(v, tenant), totals)
			b.Equal(reputation.CountSince(v, tenant, 0), totals.Events)
		}
		b.Equal(reputation.Of(v, identity.AEVION, "far-only").Events, int64(0))
	})
}

func TestRecentEventsAreTheUsersOwn(t *testing.T) {
	b := service(bank.New(t, fsmtest.Options{}))
	for i := range int64(10) {
		ingest(b, fmt.Sprint("usr_", i%2), i)
	}
	b.Read(func(v *store.View) {
		var weights []int64
		for _, e := range reputation.Recent(v, identity.AEVION, "usr_1", 3) {
			b.Equal([]any{e.User, e.Kind, e.Source, e.Meta}, []any{store.ID("usr_1"), "helpful-comment", "external", `{"n":1}`})
			weights = append(weights, e.Weight)
		}
		b.Equal(weights, []int64{9, 7, 5})
		b.Equal(len(reputation.Recent(v, identity.AEVION, "usr_0", 50)), 5)
		b.Equal(len(reputation.Recent(v, identity.AEVION, "usr_9", 50)), 0)
		b.Equal(reputation.Of(v, identity.AEVION, "usr_9"), reputation.Score{Tenant: identity.AEVION, User: "usr_9"})
	})
}

// A score is a number without end for its users: it stops at the ends of int64.
func TestScoresStopAtTheirEnds(t *testing.T) {
	b := service(bank.New(t, fsmtest.Options{}))
	ingest(b, "usr_1", 1<<63-1)
	b.Equal(ingest(b, "usr_1", 5).Score, int64(1<<63-1))
	b.Equal(ingest(b, "usr_1", -(1<<63-1)).Score, int64(0))
	b.Equal(ingest(b, "usr_1", -(1<<63-1)).Score, int64(-(1<<63 - 1)))
	b.Equal(ingest(b, "usr_1", -9).Score, int64(-(1 << 63)))
}
