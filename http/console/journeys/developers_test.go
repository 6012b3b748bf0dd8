package journeys_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coffer/http/service/page/pagetest"
)

func TestTheExamplesRunAsTheyAreWritten(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	for language, command := range map[string]string{"Shell": "sh tour.sh", "JavaScript": "node tour.mjs", "Python": "python3 tour.py", "Go": "go run -trimpath tour.go"} {
		texts, words := b.Stranger().Get("/developers?language="+language).Code(), strings.Fields(command)
		texts = slices.DeleteFunc(texts, func(text string) bool { return strings.HasPrefix(text, "coffer client ") })
		t.Run(language, func(t *testing.T) {
			if _, err := exec.LookPath(strings.Replace(words[0], "sh", "curl", 1)); err != nil {
				t.Skip(err)
			}
			made, err := b.Operator.CreateLedger(t.Context(), strings.ToLower(language), "")
			if err != nil {
				t.Fatal(err)
			}
			for i, want := range []struct {
				text  string
				times int
			}{{`"available":3500,`, 1}, {`"fromBalanceKzt":749750`, 2}} {
				run := exec.Command(words[0], words[1:]...)
				run.Dir, run.Env = t.TempDir(), append(os.Environ(), "KEY="+made.Key)
				if err := os.WriteFile(filepath.Join(run.Dir, words[len(words)-1]), []byte(texts[i]), 0o600); err != nil {
					t.Fatal(err)
				}
				if out, err := run.CombinedOutput(); err != nil || strings.Count(string(out), want.text) != want.times {
					t.Errorf("%v:\n%s", err, out)
				}
			}
		})
	}
}

func TestThePagesForDevelopersOpenOnTheLedgerAPI(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	b.Stranger().Get("/developers").Reads("What each API is for", "Any product of your own", "A card programme", "A split payment and a hold")
	b.Stranger().Get("/developers/errors").Reads("reference_conflict")
	b.Stranger().Get("/developers/webhooks").Reads("Standard Webhooks", "Webhook-Signature")
}

func TestTheWebhookPageSaysWhatEachAPIDoesWithAFailedEvent(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	b.Stranger().Get("/developers/webhooks").Reads("until it arrives, however long that takes", "status 410")
	b.Stranger().Get("/developers/webhooks?api=qash").Reads("by default for three days", "gives that event up", "status 410")
}

func TestTheReferenceOfTheSDKSaysWhatItsMethodsCall(t *testing.T) {
	t.Parallel()
	pagetest.Open(t).Stranger().Get("/developers").Follows("Fintech SDK").
		Reads("new FintechClient", "transfer(body)", "POST /api/qpaynet/transfer", "Move money between two wallets", "donate(campaignId, body)")
	pagetest.Open(t, "COFFER_SURFACES", "ledger").Stranger().Get("/developers").Lacks("Fintech SDK")
}

func TestTheFrontPageSaysWhatRuns(t *testing.T) {
	t.Parallel()
	front := pagetest.Open(t, "COFFER_SURFACES", "aevion").Stranger().Get("/").Reads("This node is ready", "curl -s http://127.0.0.1").Lacks("is off")
	if links := front.Links(); !slices.Contains(links, "/docs") || !slices.Contains(links, "/api/qpaynet/openapi.json") {
		t.Errorf("it leads to %q", links)
	}
	b := pagetest.OpenProduction(t)
	b.Stranger().Get("/").Reads("Sign in to Coffer").Lacks("curl", "terminal").Follows("For developers").Lacks(b.URL)
	b.Stranger().Get("/console/enter?token=").Reads("There is no such page")
}

func TestADeveloperEntersOnceAndReadsTheGuide(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t, "AEVION_RATE_MONEY", "1234")
	b.Stranger().Get("/console/enter?token=guessed").Reads("This link was used")
	r := pagetest.NewReader(t)
	r.Open(b.Node.ConsoleLink())
	r.Reads("Developer", "Administrator")
	b.Stranger().Get(strings.TrimPrefix(b.Node.ConsoleLink(), b.URL)).Reads("This link was used").Lacks("Sign out")

	for name, says := range map[string]string{
		"": "A first transfer", "errors": "insufficient_balance", "webhooks": "X-Aevion-Signature", "limits": "1,234 for each IP address", "changelog": "Added in 0.0",
		"sdk": "coffer client aevion",
	} {
		r.Open(b.URL + "/developers/" + name + "?api=aevion")
		r.Reads(says)
		r.Looks("developers" + name)
	}
	r.Presses("UTC")
	r.Writes("Time zone", "Mars/"+pagetest.Hostile+"\r")
	r.Reads("This time zone is not known")
	r.Looks("preferences")
	r.Writes("Time zone", "America/Bogota\r")
	r.Reads("Saved", "Bogota, UTC-05:00")

	pagetest.Ask[any](r, `document.querySelector("label").remove()`)
	if len(r.Violations()) == 0 {
		t.Error("axe-core does not miss a label")
	}
}

func TestTheAPIReferenceHasNoFindingOfAxe(t *testing.T) {
	t.Parallel()
	r := pagetest.NewReader(t)
	r.Open(pagetest.Open(t).URL + "/docs")
	r.Reads("Open an account")
	if found := r.Violations(); len(found) > 0 {
		t.Errorf("axe-core finds %q", found)
	}
}
