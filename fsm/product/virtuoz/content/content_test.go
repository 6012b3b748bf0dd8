package content_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/content"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

var welcome = content.Name{Kind: content.Email, Slug: "welcome", Locale: "en"}

// submitted has whoever acts save and submit a version, and returns its approval.
func submitted(b *bank.Bank, name content.Name, text content.Content) content.Step {
	number := fsmtest.Must(b.Machine, content.Save, content.Saving{Name: name, Content: text}).Version.Number
	fsmtest.Must(b.Machine, content.Move, content.Step{Name: name, Number: number, Action: content.Submit})
	return content.Step{Name: name, Number: number, Action: content.Approve}
}

func publish(b *bank.Bank, approvals ...content.Step) {
	b.Staff("olga", rbac.Operator)
	for _, action := range []content.Action{content.Approve, content.Publish} {
		for _, step := range approvals {
			step.Action = action
			fsmtest.Must(b.Machine, content.Move, step)
		}
	}
}

func TestOfTwoApprovedVersionsReadersSeeTheOnePublishedLast(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Staff("edith", rbac.Editor)
	first, second := submitted(b, welcome, content.Content{Title: "One"}), submitted(b, welcome, content.Content{Title: "Two"})
	publish(b, second, first)
	b.Read(func(v *store.View) {
		d, _ := content.Live(v, content.Email, welcome.Slug, []string{"tr", "en"})
		other, _ := d.Version(v, second.Number)
		b.Equal([]any{d.Live.Title, other.Status}, []any{"One", content.Superseded})
	})
	live := fsmtest.Must(b.Machine, content.RollBack, content.Restoration{Name: welcome, Number: second.Number}).Document.Live
	b.Equal([]any{live.Number, live.Title}, []any{int64(3), "Two"})
}

func TestPagesOfArticlesMergeLanguages(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Staff("edith", rbac.Editor)
	var approvals []content.Step
	for _, a := range [][4]string{{"a", "en", "X", "0"}, {"a", "tr", "Y", "1"}, {"b", "en", "X", "2"}, {"c", "tr", "X", "3"}, {"d", "de", "X", "4"}, {"e", "en", "Y", "5"}} {
		approvals = append(approvals, submitted(b, content.Name{Kind: content.Help, Slug: a[0], Locale: a[1]}, content.Content{Category: a[2], Title: a[3]}))
	}
	publish(b, approvals...)
	b.Read(func(v *store.View) {
		for category, want := range map[string]string{"": "2315", "X": "23"} {
			titles, after := "", store.Cursor(nil)
			for range len(want) + 1 {
				for cursor, d := range content.Articles(v, category, []string{"tr", "en"}, after, 1) {
					titles, after = titles+d.Live.Title, cursor
				}
			}
			b.Equal(titles, want)
		}
	})
}

// refusal is asked by an operator, whose own first version of welcome is in review.
func refusal[In, Out any](c fsm.Command[In, Out], want *fsm.Rejection, in In) bank.Refusal {
	return bank.On(c.Name, want.Code, func(b *bank.Bank) error {
		b.Staff("otto", rbac.Operator)
		submitted(b, welcome, content.Content{Title: "Hello {{name}}"})
		return bank.Submit(b, c, in)
	})
}

// unpermitted are the refusals of an operator with a forbidden input, and of one without a second factor.
func unpermitted[In, Out any](c fsm.Command[In, Out], forbidden In) []bank.Refusal {
	return []bank.Refusal{refusal(c, identity.ErrForbidden, forbidden), bank.On(c.Name, identity.ErrWeakSession.Code, func(b *bank.Bank) error {
		b.Set("VIRTUOZ_STAFF_MFA_REQUIRED", "true")
		novice := b.Join("novice")
		bank.By(b, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: identity.VirtuOZ, User: novice}, Role: rbac.Operator})
		b.LogIn(fsm.Actor{ID: string(novice)})
		return bank.Submit(b, c, *new(In))
	})}
}

func TestEveryRejectionOfContentIsReached(t *testing.T) {
	terms, english := content.Name{Kind: content.Legal, Slug: "terms", Locale: "en"}, []string{"en"}
	bank.CheckRefusals(t, "content.", slices.Concat(
		unpermitted(content.Save, content.Saving{Name: terms}), unpermitted(content.Move, content.Step{Name: terms}),
		unpermitted(content.RollBack, content.Restoration{Name: terms}), unpermitted(content.SendTrial, content.Trial{To: "a stranger"}),
		[]bank.Refusal{
			refusal(content.Save, content.ErrUnlistable, content.Saving{Name: welcome, Content: content.Content{Title: "\x00"}}),
			refusal(content.Save, content.ErrSavedSince, content.Saving{Name: welcome, Expected: 1}),
			refusal(content.Move, content.ErrNoDocument, content.Step{Name: welcome, Number: 2, Action: content.Submit}),
			refusal(content.Move, member.ErrState, content.Step{Name: welcome, Number: 1, Action: content.Publish}),
			refusal(content.Move, identity.ErrSecondPerson, content.Step{Name: welcome, Number: 1, Action: content.Approve}),
			bank.On(content.Move.Name, approval.ErrLapsed.Code, func(b *bank.Bank) error {
				author := b.Staff("edith", rbac.Editor)
				step := submitted(b, welcome, content.Content{Title: "Hello"})
				b.Suspend(author, true)
				b.Staff("otto", rbac.Operator)
				return bank.Submit(b, content.Move, step)
			}),
			refusal(content.RollBack, content.ErrNoDocument, content.Restoration{Name: welcome, Number: 2}),
			refusal(content.RollBack, member.ErrState, content.Restoration{Name: welcome, Number: 1}),
			refusal(content.SendTrial, content.ErrNoDocument, content.Trial{Choice: content.Choice{Slug: welcome.Slug, Locales: english}}),
			refusal(content.SendTrial, content.ErrVariables, content.Trial{Choice: content.Choice{Slug: welcome.Slug, Locales: english, Number: 1}}),
		},
	))
}
