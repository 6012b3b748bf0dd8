package manual

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/node/command"
)

var (
	// inlineCode is a command within a sentence.
	inlineCode = regexp.MustCompile("`([^`]+)`")
	// writesSecret matches a command that puts random bytes into a file, or writes to one of the files of secrets.
	writesSecret = regexp.MustCompile(`openssl rand[^;]*[>|]|> ?/etc/coffer/(jwt|salt|data)\b|\btar .*/etc/coffer|> ?\S+\.keys?\b`)
	// callsOut matches a command that must never be run here, because the addresses of the manual may be somebody's.
	callsOut = regexp.MustCompile(`\b(ssh|scp|sftp|rsync|curl) `)
	// appends matches a redirection that keeps what a file holds.
	appends = regexp.MustCompile(`>> ?\S+`)
)

// recipesIn lists the commands of a page that could overwrite a secret, in their order.
func recipesIn(t *testing.T, path string) []string {
	t.Helper()
	var recipes []string
	fenced := false
	for line := range strings.Lines(read(t, path)) {
		var commands []string
		switch {
		case strings.HasPrefix(strings.TrimSpace(line), "```"):
			fenced = !fenced
		case fenced:
			commands = []string{strings.TrimSpace(line)}
		default:
			for _, match := range inlineCode.FindAllStringSubmatch(line, -1) {
				commands = append(commands, match[1])
			}
		}
		for _, recipe := range commands {
			if writesSecret.MatchString(appends.ReplaceAllString(recipe, "")) {
				recipes = append(recipes, recipe)
			}
		}
	}
	return recipes
}

// recipesByHand lists the commands that could overwrite a secret when a cluster is set up by hand, in their order.
// They are the indented lines in the help of coffer init and coffer join.
func recipesByHand(t *testing.T) []string {
	t.Helper()
	grammar, err := command.Grammar()
	if err != nil {
		t.Fatal(err)
	}
	var recipes []string
	for line := range strings.Lines(childNamed(t, grammar, "init").Detail + "\n" + childNamed(t, grammar, "join").Detail) {
		if strings.HasPrefix(line, "  ") && writesSecret.MatchString(line) {
			recipes = append(recipes, strings.TrimSpace(line))
		}
	}
	if len(recipes) < 2 {
		t.Fatalf("the help has only the recipes %q", recipes)
	}
	return recipes
}

// machine is a directory that stands for /etc/coffer and for the working directory of an operator.
type machine struct {
	t   *testing.T
	dir string
}

// paste runs a command as an operator's shell does, which goes on after a failure. What goes
// through ssh reaches the folder peer.
func (m machine) paste(recipe string) {
	m.t.Helper()
	here := strings.NewReplacer("ssh b tar -C /etc/coffer", "tar -C peer", "/etc/coffer", ".", "-o coffer ", "")
	if callsOut.MatchString(here.Replace(recipe)) {
		m.t.Fatalf("%s\nwould call another machine: teach this test a stand-in for it", recipe)
	}
	shell := exec.Command("sh", "-c", here.Replace(recipe))
	shell.Dir = m.dir
	out, err := shell.CombinedOutput()
	m.t.Logf("%s: %v %s", recipe, err, out)
}

// files is the content of all files by their names.
func (m machine) files() map[string]string {
	m.t.Helper()
	files := map[string]string{}
	for _, name := range []string{"jwt", "salt", "data", "next", "peer/jwt", "peer/salt", "peer/data"} {
		content, err := os.ReadFile(filepath.Join(m.dir, name))
		if err == nil {
			files[name] = strings.TrimSpace(string(content))
		}
	}
	return files
}

// pasteTwice fails unless a command changes something the first time, and nothing the second time.
func (m machine) pasteTwice(recipe string) {
	m.t.Helper()
	before := m.files()
	m.paste(recipe)
	once := m.files()
	if cmp.Equal(before, once) {
		m.t.Errorf("%s\nwrites none of the secrets that this test knows", recipe)
	}
	m.paste(recipe)
	if difference := cmp.Diff(once, m.files()); difference != "" {
		m.t.Errorf("%s\nchanges secrets when it is pasted again (-once +twice):\n%s", recipe, difference)
	}
}

func newMachine(t *testing.T) machine {
	t.Helper()
	if _, err := exec.LookPath("openssl"); err != nil {
		t.Skip("needs openssl")
	}
	m := machine{t, t.TempDir()}
	m.paste("mkdir peer")
	return m
}

func TestNoRecipeOverwritesASecretWhenItIsPastedTwice(t *testing.T) {
	sample := filepath.Join(t.TempDir(), "sample.md") // The manual may have no recipe, so this one shows that they are found.
	err := os.WriteFile(sample, []byte("Run `test -e next || openssl rand -hex 32 > next`.\n"), 0o600)
	if err != nil || len(recipesIn(t, sample)) != 1 {
		t.Fatalf("the recipe of the sample page is not found: %v", err)
	}
	for _, page := range append(pages(t), filepath.Join(root, "README.md"), sample) {
		var m machine
		for i, recipe := range recipesIn(t, page) {
			if i == 0 {
				m = newMachine(t)
				m.paste("echo the-old-key > data")
			}
			m.pasteTwice(recipe)
		}
	}
}

func TestNoRecipeInTheHelpOverwritesASecretWhenItIsPastedTwice(t *testing.T) {
	m := newMachine(t)
	for _, recipe := range recipesByHand(t) {
		m.pasteTwice(recipe)
	}
}

func TestTheRecipeForAClusterKeepsTheSecretsThatAPeerHas(t *testing.T) {
	m := newMachine(t)
	m.paste("echo of-another-ledger > peer/salt")
	for _, recipe := range recipesByHand(t) {
		m.paste(recipe)
	}
	if files := m.files(); files["peer/salt"] != "of-another-ledger" || files["peer/data"] == "" || files["peer/data"] != files["data"] {
		t.Errorf("the machines hold %v", files)
	}
}
