package contract

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"coffer/node/command/operator"
)

// goClient makes a Go client in the folder api, and runs its program. The generators are no
// part of this module: go run fetches them.
func goClient(generator string) []string {
	return []string{"go mod init client", "go run " + generator + " openapi.json", "go mod tidy", "go run ."}
}

const oapiCodegen = "github.com/oapi-codegen/oapi-codegen/v2/cmd/oapi-codegen@v2.9.0 -generate types,client -package api -o api/client.go"

// generated are the programs in testdata/clients, each with its document and the commands that run it.
var generated = map[string]struct {
	document string
	steps    []string
}{
	"ogen":        {"/api/openapi.json", goClient("github.com/ogen-go/ogen/cmd/ogen@v1.25.0 --target api --package api")},
	"oapicodegen": {"/api/openapi.json", goClient(oapiCodegen)},
	"ledger-go":   {"/ledger/v1/openapi.json", goClient(oapiCodegen)},
	"ledger-typescript": {"/ledger/v1/openapi.json", []string{
		"npm install --ignore-scripts --no-audit --no-fund",
		"npx --no -- openapi-typescript openapi.json --empty-objects-unknown -o api.ts",
		"npx --no -- tsc --strict --skipLibCheck --target es2022 --module nodenext main.ts",
		"node main.js",
	}},
}

// TestGeneratedClientsMoveMoney generates clients from the documents of a running node,
// and runs a program on each. It needs minutes, Node.js and the network.
func TestGeneratedClientsMoveMoney(t *testing.T) {
	if os.Getenv("CLIENTS") == "" {
		t.Skip("make clients runs this")
	}
	data := t.TempDir()
	n := startAPIIn(t, data, map[string]string{"QPAYNET_DAILY_DEPOSIT_CAP": "1000000000", "QPAYNET_MAX_TRANSFER": "1000000000", "QPAYNET_KYC_THRESHOLD": "1000000000"})
	for name, client := range generated {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			if err := os.CopyFS(dir, os.DirFS(filepath.Join("..", "..", "testdata", "clients", name))); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(filepath.Join(dir, "openapi.json"), fetchDocument(t, n, client.document), 0o600); err != nil {
				t.Fatal(err)
			}
			if err := os.Mkdir(filepath.Join(dir, "api"), 0o700); err != nil {
				t.Fatal(err)
			}
			made, err := operator.NewOperator(data).CreateLedger(t.Context(), name, "")
			if err != nil {
				t.Fatal(err)
			}
			for _, step := range client.steps {
				words := strings.Fields(step)
				command := exec.Command(words[0], words[1:]...)
				command.Dir, command.Env = dir, append(os.Environ(), "GOFLAGS=-mod=mod", "COFFER_URL="+n.URL(), "KEY="+made.Key)
				if output, err := command.CombinedOutput(); err != nil {
					t.Fatalf("%s: %v\n%.5000s", step, err, output)
				}
			}
		})
	}
}
