package console_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coffer/http/page/pagetest"
)

func TestTheExamplesRunAsTheyAreWritten(t *testing.T) {
	t.Parallel()
	b := pagetest.Open(t)
	for language, command := range map[string]string{"Shell": "sh tour.sh", "JavaScript": "node tour.mjs", "Python": "python3 tour.py", "Go": "go run -trimpath tour.go"} {
		text, words := b.Stranger().Get("/developers?language=" + language).Code()[0], strings.Fields(command)
		t.Run(language, func(t *testing.T) {
			if _, err := exec.LookPath(strings.Replace(words[0], "sh", "curl", 1)); err != nil {
				t.Skip(err)
			}
			run := exec.Command(words[0], words[1:]...)
			run.Dir = t.TempDir()
			if err := os.WriteFile(filepath.Join(run.Dir, words[len(words)-1]), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
			if out, err := run.CombinedOutput(); err != nil || strings.Count(string(out), `"fromBalanceKzt":749750`) != 2 {
				t.Errorf("%v:\n%s", err, out)
			}
		})
	}
}

func TestTheFrontPageSaysWhatRuns(t *testing.T) {
	t.Parallel()
	front := pagetest.Open(t, "COFFER_SURFACES", "aevion").Stranger().Get("/").Reads("This node is ready", "Qash partner API is off: COFFER_SURFACES", "curl -s http://127.0.0.1")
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
		"": "A first transfer", "errors": "insufficient_balance", "webhooks": "X-Aevion-Signature", "limits": "1,234 for each address", "changelog": "the first release",
	} {
		r.Open(b.URL + "/developers/" + name)
		r.Reads(says)
		r.Looks("developers" + name)
	}
	r.Presses("UTC")
	r.Writes("Time zone", "Mars/"+pagetest.Hostile+"\r")
	r.Reads("There is no such zone")
	r.Looks("preferences")
	r.Writes("Time zone", "America/Bogota\r")
	r.Reads("Saved", "Bogota, UTC-05:00")

	pagetest.Ask[any](r, `document.querySelector("label").remove()`)
	if len(r.Violations()) == 0 {
		t.Error("axe-core does not miss a label")
	}
}
