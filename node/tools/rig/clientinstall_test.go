//go:build linux

package rig

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

const checkout = "../../.."

// language says how a builder's program in one language is built and run.
type language struct {
	name string
	// tool must be installed beside Go.
	tool string
	// begin makes an empty project, and build compiles the program in it.
	begin, build string
	run          string
}

var (
	golang     = language{name: "go", tool: "go", begin: "go mod init shop", build: "go build -o program", run: "./program"}
	typeScript = language{
		name: "typescript", tool: "tsc", begin: `echo '{"type":"module"}' > package.json`,
		build: "tsc --strict --skipLibCheck --target es2022 --module nodenext main.*ts", run: "node main.*js",
	}
	python    = language{name: "python", tool: "mypy", run: "python3 main.py"}
	languages = []language{golang, typeScript, python}
)

// toolPath has the folders into which .ci/install puts the tools, before the system's. So Python is the oldest that the client supports.
func toolPath(t *testing.T) string {
	cache, _ := os.UserCacheDir() // Without one, the paths lead nowhere.
	return strings.Join([]string{
		filepath.Dir(Program(t)), filepath.Join(cache, "coffer", "typescript", "node_modules", ".bin"),
		filepath.Join(cache, "coffer", "python", "bin"), filepath.Join(cache, "coffer", "duckdb", "bin"), os.Getenv("PATH"),
	}, ":")
}

// project is a builder's directory. No command in it reaches a registry.
type project struct {
	dir       string
	variables []string
}

func newProject(t *testing.T) *project {
	dir := t.TempDir()
	packages := filepath.Join(dir, "site-packages")
	return &project{dir, []string{
		"PATH=" + toolPath(t), "GOPROXY=off", "npm_config_offline=true", "npm_config_update_notifier=false",
		"PIP_TARGET=" + packages, "PYTHONPATH=" + packages, "PIP_DISABLE_PIP_VERSION_CHECK=1",
	}}
}

func (p *project) command(t *testing.T, script string) *exec.Cmd {
	command := exec.CommandContext(t.Context(), "sh", "-ec", script)
	command.Dir = p.dir
	command.Env = append(os.Environ(), p.variables...)
	return command
}

// shell returns what a script prints on its standard output.
func (p *project) shell(t *testing.T, script string) string {
	t.Helper()
	var messages strings.Builder
	command := p.command(t, script)
	command.Stderr = &messages
	out, err := command.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s%s", script, err, out, &messages)
	}
	return string(out)
}

func (p *project) has(t *testing.T, tool string) bool {
	return p.command(t, "command -v "+tool).Run() == nil
}

func (p *project) require(t *testing.T, tool string) {
	if !p.has(t, tool) {
		t.Skipf("there is no %s: .ci/install installs it", tool)
	}
}

// install gets the client as a builder does: with coffer client and the line that it prints.
func (p *project) install(t *testing.T, l language) {
	p.shell(t, l.begin)
	p.shell(t, p.shell(t, "coffer client "+l.name+" \"the client's folder\""))
}

// installProgram builds one of testdata/clients in a new project.
func installProgram(t *testing.T, l language, name string) *project {
	p := newProject(t)
	p.require(t, l.tool)
	if err := os.CopyFS(p.dir, os.DirFS(filepath.Join(checkout, "testdata", "clients", name+"-"+l.name))); err != nil {
		t.Fatal(err)
	}
	p.install(t, l)
	p.shell(t, l.build)
	return p
}

// blocksOf returns the blocks of code in one language of a page.
func blocksOf(t *testing.T, page, kind string) (blocks []string) {
	text, err := os.ReadFile(filepath.Join(checkout, page))
	if err != nil {
		t.Fatal(err)
	}
	for _, match := range regexp.MustCompile("(?ms)^```"+kind+"\n(.*?)^```$").FindAllStringSubmatch(string(text), -1) {
		blocks = append(blocks, match[1])
	}
	return blocks
}

func TestTheSnippetsOfTheReadmeAndTheManualRunAsWritten(t *testing.T) {
	t.Parallel()
	const manual = "docs/api/ledger-clients.md"
	cluster := New(t)
	node := cluster.Leader()
	for _, c := range []struct {
		page, kind, file, tool string
		commands               int // which block of commands goes with it
	}{
		{"README.md", "js", "pay.mjs", "npm", 1},
		{manual, "go", "main.go", "go", 0},
		{manual, "js", "pay.mjs", "npm", 1},
		{manual, "python", "pay.py", "mypy", 2},
	} {
		t.Run(filepath.Base(c.page)+" "+c.kind, func(t *testing.T) {
			p := newProject(t)
			p.require(t, c.tool)
			p.variables = append(p.variables, "URL=http://"+node.HTTP, "COFFER_DATA_DIR="+node.Dir)
			if c.page == manual {
				key, _, _ := createLedger(t, cluster, c.kind)
				p.variables = append(p.variables, "KEY="+key)
			}
			if err := os.WriteFile(filepath.Join(p.dir, c.file), []byte(blocksOf(t, c.page, c.kind)[0]), 0o600); err != nil {
				t.Fatal(err)
			}
			if printed := p.shell(t, blocksOf(t, c.page, "sh")[c.commands]); !strings.HasSuffix(printed, "\n10000\n") && printed != "10000\n" {
				t.Errorf("it prints %q", printed)
			}
		})
	}
}

func TestTheProgramCarriesTheTypeScriptClientOfItsSources(t *testing.T) {
	t.Parallel()
	p := newProject(t)
	p.require(t, "tsc")
	root, err := filepath.Abs(checkout)
	if err != nil {
		t.Fatal(err)
	}
	p.variables = append(p.variables, "ROOT="+root)
	p.shell(t, `make -s -C "$ROOT" compiled-client COMPILED="$PWD"
		diff -r . "$ROOT/http/ledger/client/typescript/compiled" || { echo "Run make compiled-client."; exit 1; }`)
}

func TestAClientIsWrittenAgainButNotAmongOtherFiles(t *testing.T) {
	t.Parallel()
	p := newProject(t)
	got := p.shell(t, `echo 'module shop' > go.mod
		for language in go typescript python; do
			coffer client $language vendor/$language > /dev/null; coffer client $language vendor/$language | cut -d ' ' -f 1-3
			coffer client $language . > /dev/null || echo "exit $?"
		done
		cat go.mod; head -n 2 vendor/go/LICENSE | tr -d ' \n'`)
	if want := "go mod edit\nexit 3\nnpm install --no-audit\nexit 3\npython3 -m pip\nmodule shop\nApacheLicense"; !strings.HasPrefix(got, want) {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
