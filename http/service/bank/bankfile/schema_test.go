package bankfile

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

// schemaFolders have schemas as ISO has published them: the folder that the environment
// names, and that of the module whose reader checks our pacs.008.
func schemaFolders() []string {
	module, _ := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "github.com/moov-io/fedwire20022").Output() // else it is not found
	return []string{
		os.Getenv("ISO20022_SCHEMAS"),
		filepath.Join(strings.TrimSpace(string(module)), "xsd", "CustomerCreditTransfer"),
	}
}

func schemaOf(t *testing.T, folders []string, message string) string {
	if _, err := exec.LookPath("xmllint"); err != nil {
		t.Skip("there is no xmllint")
	}
	for _, folder := range folders {
		path := filepath.Join(folder, message+".xsd")
		if _, err := os.Stat(path); err == nil {
			return path
		}
	}
	t.Skipf("ISO20022_SCHEMAS names no folder with %s.xsd", message)
	return ""
}

func validate(schema, text string) ([]byte, error) {
	lint := exec.Command("xmllint", "--noout", "--nonet", "--schema", schema, "-")
	lint.Stdin = strings.NewReader(text)
	return lint.CombinedOutput()
}

func TestFilesFollowThePublishedSchemas(t *testing.T) {
	files, folders := map[string]string{"pacs.008.001.08": written(t, Pacs008, batch())}, schemaFolders()
	script, err := txtar.ParseFile("../../../../testdata/script/partners.txtar")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range script.Files {
		files[file.Name] = string(file.Data)
	}
	for name, text := range files {
		t.Run(name, func(t *testing.T) {
			schema := schemaOf(t, folders, strings.TrimSuffix(name, ".xml"))
			if said, err := validate(schema, text); err != nil {
				t.Errorf("%v: %s", err, said)
			}
			if _, err := validate(schema, strings.ReplaceAll(text, `"COP"`, `"USDC"`)); err == nil {
				t.Error("the schema takes anything")
			}
		})
	}
}
