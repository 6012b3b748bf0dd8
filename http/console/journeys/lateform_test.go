package journeys_test

import (
	"net/http"
	"testing"

	"coffer/http/console/consoletest"
	"coffer/http/service/page/pagetest"
)

func TestAFormAfterTheEndOfItsSessionSaysThatNothingWasDone(t *testing.T) {
	b := openThreeOffices(t)
	buttons := map[string]string{atCoffer: "Publish campaign", atVirtuOZ: "Reject the transfer", atMyPayVerse: "Send 500"}
	titles := map[string]string{atCoffer: campaignTitle, atVirtuOZ: transferTitle, atMyPayVerse: payoutTitle}
	for at, who := range b.everybody() {
		c := b.browser(signIns{at: who})
		card := c.Get(consoletest.WaitingPath).Follows(titles[at])
		path, form := card.Form(buttons[at], "note", "Unseen")
		card.Presses("Sign out")
		c.Do(http.MethodPost, path, form, "Referer", b.URL+card.Path).Reads("Nothing was done", "Your session had ended", "Sign in to").
			Presses("Sign in", "email", who.Email, "password", pagetest.Password).Reads("This item needs your decision", buttons[at]).Lacks("Nothing was done")
	}
}

func TestAFormOfASessionThatWasEndedElsewhereSaysThatNothingWasDone(t *testing.T) {
	t.Parallel()
	o := consoletest.OpenOffice(t)
	card := o.Enters(o.Dana).Get(o.Payout(10_000))
	o.Send(http.MethodPost, o.Dana, "/api/auth/password/change", object{"currentPassword": pagetest.Password, "newPassword": "another long sentence"})
	card.Presses("Send 100.00 KZT").Reads("Nothing was done", "Sign in to")
	o.Enters(o.Timur).Get(card.Path).Reads("This item needs your decision")
}
