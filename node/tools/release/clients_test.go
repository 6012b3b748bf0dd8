package release

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

// clientSources holds the client for Go, and below it those for TypeScript and Python.
var clientSources = os.DirFS(root + "/http/ledger/client")

// exported lists what programs can use of the clients.
func exported(t *testing.T, sources fs.FS) inventory {
	typescript, err := fs.Sub(sources, "typescript")
	check(t, err)
	in := inventory{}
	in.addGoClient(t, sources)
	in.addTypeScriptModule(t, typescript, "index")
	in.addPythonClient(t, sources)
	return in
}

func TestWhatTheManualShowedOfTheClientsIsStillExported(t *testing.T) {
	t.Parallel()
	promised := linesWhere(readLines(t, filepath.Join(pinned, clientsFixture)), pinnedManual(t).showsExported)
	expectOnly(t, clientDifferences, exported(t, clientSources).breaks(promised))
}

func TestOnlyWhatTheManualShowsMustStayExported(t *testing.T) {
	t.Parallel()
	released := readLines(t, filepath.Join(pinned, clientsFixture))
	promised := linesWhere(released, pinnedManual(t).showsExported)
	shown := []string{
		"go field Config.RetryTimeout time.Duration",
		"go field Posting.Debit string",
		"go func (*Client) PlaceHold(context.Context, NewHold, ...Option) (Hold, error)",
		"go func VerifyWebhook(string, http.Header, []byte) (Event, error)",
		"python models.Options: dry_run: bool",
		"typescript member of Config: retryTimeoutMs?: number",
	}
	unshown := []string{"go field Config.Transport http.RoundTripper"}
	today := inventory{}
	for _, line := range released {
		today[line] = true
	}
	expectBreaksOnlyFor(t, shown, unshown, today, func() []string { return today.breaks(promised) })
}

var sampleClients = map[string]string{
	"client.go": `package client
const Unlimited = -1
type Hold struct { Amount int64; secret string }
func (h *Hold) Release(reason string) error { return nil }
`,
	"python/coffer_ledger/models.py": `class Payout(TypedDict):
    state: Literal["sent", "paid"]

    def cancel(
        self,
        cause: str,
    ) -> None:
        find()
`,
	"typescript/index.ts": `export { type Hold, verify } from "./types.js";

export class Ledger {
  readonly #nodes: Nodes;

  /** Returns a hold. */
  hold(id: string): Hold {
    return find(id);
  }
}
`,
	"typescript/types.ts": `export interface Hold {
  status: "open" | "released";
  text?: string;
}
export type Internal = number;
export function verify(): void {
  find();
}
`,
}

func TestABrokenClientIsNoticed(t *testing.T) {
	list := func(replacements ...string) inventory {
		sources := fstest.MapFS{}
		for name, text := range sampleClients {
			sources[name] = &fstest.MapFile{Data: []byte(strings.NewReplacer(replacements...).Replace(text))}
		}
		return exported(t, sources)
	}
	released := list().lines()
	for _, change := range []struct{ from, to, broken string }{
		{"-1", "-2", "go const Unlimited = -1"},
		{"int64", "int32", "go field Hold.Amount int64"},
		{"reason string", "reason, note string", "go func (*Hold) Release(string) error"},
		{", verify", "", "typescript function verify(): void"},
		{"id: string", "id: number", "typescript member of Ledger: hold(id: string): Hold"},
		{"text?", "text", "typescript member of Hold: text?: string"},
		{` | "released"`, "", `typescript member of Hold: status: "released"`},
		{`, "paid"`, "", `python models.Payout: state: Literal["paid"]`},
		{"cause", "motive", "python models.Payout: def cancel(self,cause: str) -> None"},
		{from: `"sent"`, to: `"sent", "lost"`},
		{from: "reason", to: "why"},
		{from: "secret", to: "Added"},
		{from: `"open"`, to: `"open" | "expired"`},
		{from: "#nodes", to: "#peers"},
		{from: "Internal", to: "Hidden"},
		{from: "find", to: "search"},
	} {
		var want []string
		if change.broken != "" {
			want = []string{"gone or changed: " + change.broken}
		}
		if diff := cmp.Diff(want, list(change.from, change.to).breaks(released)); diff != "" {
			t.Errorf("%q becomes %q (-want +got):\n%s", change.from, change.to, diff)
		}
	}
}
