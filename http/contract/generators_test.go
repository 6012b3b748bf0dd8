package contract

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"coffer/http/api"
)

// TestOpenAPI keeps these files equal to what a node serves. TestAPI holds real exchanges and events against them, in checkDescribed.
func TestAllSixDocumentsServeGenerators(t *testing.T) {
	for _, surface := range declaredSurfaces() {
		var document any
		text, err := os.ReadFile(filepath.Join("../../testdata/openapi", surface.Name+".json"))
		if err == nil {
			err = json.Unmarshal(text, &document)
		}
		if err != nil {
			t.Fatal(err)
		}
		checkWebhookTypes(t, &surface, loadDocument(t, text))
		eachJSONObject(surface.Name, document, func(path string, object map[string]any) {
			if lack := lackForGenerators(path, object); lack != "" {
				t.Errorf("%s lacks %s", path, lack)
			}
		})
	}
}

// checkWebhookTypes wants a webhook for each type that can be subscribed, with every header that signs it.
func checkWebhookTypes(t *testing.T, surface *api.Surface, document *openapi3.T) {
	for _, kind := range surface.Webhooks.Types {
		described := document.Webhooks[kind]
		if described == nil {
			t.Errorf("%s lacks the webhook %s: add it to describedEvents", surface.Name, kind)
			continue
		}
		signed := http.Header{}
		surface.Webhooks.Sign(signed, api.Signing{Type: kind, Secrets: []string{"new", "previous"}})
		for name := range signed {
			if !hasParameter(described.Post, "header", name) {
				t.Errorf("the webhook %s of %s lacks the header %s", kind, surface.Name, name)
			}
		}
	}
}

// amountsByName matches the paths of raw objects whose values are amounts.
var amountsByName = regexp.MustCompile(` properties (balances|spend|tally|tallyNow)$`)

// ledgerMetadata matches the paths of the ledger API's metadata, whose values are strings.
var ledgerMetadata = regexp.MustCompile(`^ledger .* properties metadata$`)

func lackForGenerators(path string, object map[string]any) string {
	_, isProperty := object["type"].(map[string]any) // A member may be called type.
	isNumber := !isProperty && strings.Contains(fmt.Sprint(object["type"]), "number")
	isOperation := object["operationId"] != nil
	parameters := fmt.Sprint(object["parameters"])
	switch {
	case isNumber && object["format"] != "double":
		return "the format double"
	case object["type"] == "object" && amountsByName.MatchString(path) && object["additionalProperties"] == nil:
		return "the type of its values"
	case ledgerMetadata.MatchString(path) && object["additionalProperties"] == nil:
		return "the type of its values"
	case isOperation && object["security"] == nil:
		return "its security requirements"
	case isOperation && strings.Contains(parameters, "/Idempotency-Key") && !strings.Contains(parameters, "/Coffer-Repeat"):
		return "the header Coffer-Repeat"
	}
	return ""
}

func eachJSONObject(path string, value any, visit func(path string, object map[string]any)) {
	switch value := value.(type) {
	case map[string]any:
		visit(path, value)
		for name, member := range value {
			eachJSONObject(path+" "+name, member, visit)
		}
	case []any:
		for _, item := range value {
			eachJSONObject(path, item, visit)
		}
	}
}
