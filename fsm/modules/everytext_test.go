package modules_test

import (
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/virtuoz/content"
	"coffer/fsm/product/virtuoz/rbac"
)

// editorialWork publishes an article and rolls it back, and tries a mail that waits for review.
func editorialWork(b *bank.Bank) {
	defer b.As(b.Actor)
	article, mail := content.Name{Kind: content.Help, Slug: "fees", Locale: "en"}, content.Name{Kind: content.Email, Slug: "welcome", Locale: "tr"}
	text := content.Content{
		Title: "Fees", Body: "Hello {{name}}", Summary: "What it costs", Category: "Money",
		Sections: []content.Section{{Heading: "Escrow", Body: "Free", LinkLabel: "More", LinkURL: "/fees"}},
	}
	b.Staff("author", rbac.Editor)
	for _, name := range []content.Name{article, mail} {
		fsmtest.Must(b.Machine, content.Save, content.Saving{Name: name, Content: text, Expected: 1, Note: "First"})
		fsmtest.Must(b.Machine, content.Move, content.Step{Name: name, Number: 1, Action: content.Submit, Note: "Ready"})
	}
	choice := content.Choice{Slug: mail.Slug, Locales: []string{"tr"}, Number: 1, Given: []string{"name"}}
	fsmtest.Must(b.Machine, content.SendTrial, content.Trial{Choice: choice, Values: "sealed"})
	b.Staff("publisher", rbac.Operator)
	fsmtest.Must(b.Machine, content.Move, content.Step{Name: article, Number: 1, Action: content.Approve})
	fsmtest.Must(b.Machine, content.Move, content.Step{Name: article, Number: 1, Action: content.Publish})
	fsmtest.Must(b.Machine, content.RollBack, content.Restoration{Name: article, Number: 1, Reason: "Once more"})
}
