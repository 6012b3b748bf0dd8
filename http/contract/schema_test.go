package contract

import (
	"bytes"
	"encoding/json"
	"sync"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/santhosh-tekuri/jsonschema/v6"
)

// schemas validates by those of one document, and compiles each once.
type schemas struct {
	components any
	compiled   sync.Map // by *openapi3.Schema
}

func schemasOf(document *openapi3.T) *schemas {
	return &schemas{components: asJSON(document.Components)}
}

// validate asks both validators between which kin-openapi chooses. Only if one objects
// it lets kin-openapi decide, which compiles the schema anew for every value.
func (s *schemas) validate(schema *openapi3.Schema, value any) error {
	if compiled, err := s.compile(schema); err == nil && compiled.Validate(value) == nil && schema.VisitJSON(value) == nil {
		return nil
	}
	return schema.VisitJSON(value, openapi3.EnableJSONSchema2020())
}

func (s *schemas) compile(schema *openapi3.Schema) (*jsonschema.Schema, error) {
	once, _ := s.compiled.LoadOrStore(schema, sync.OnceValues(func() (*jsonschema.Schema, error) {
		const name = "https://example.org/answer.json"
		compiler := jsonschema.NewCompiler()
		compiler.DefaultDraft(jsonschema.Draft2020)
		if err := compiler.AddResource(name, map[string]any{"allOf": []any{asJSON(schema)}, "components": s.components}); err != nil {
			return nil, err
		}
		return compiler.Compile(name)
	}))
	return once.(func() (*jsonschema.Schema, error))()
}

func asJSON(value any) any {
	text, err := json.Marshal(value)
	if err == nil {
		value, err = jsonschema.UnmarshalJSON(bytes.NewReader(text))
	}
	if err != nil {
		panic(err) // it was read from JSON
	}
	return value
}

func TestAnswersOutsideTheirSchemaAreNoticed(t *testing.T) {
	document := loadDocument(t, []byte(`{"openapi":"3.1.0","components":{"schemas":{"At":{"type":"string","format":"date"},
		"Answer":{"type":"object","required":["ok"],"properties":{"ok":{"const":true},"at":{"$ref":"#/components/schemas/At"}}}}}}`))
	s, schema := schemasOf(document), document.Components.Schemas["Answer"].Value
	if _, err := s.compile(schema); err != nil {
		t.Fatal(err)
	}
	for body, fits := range map[string]bool{
		`{"ok":true,"at":"2026-01-31"}`: true, `{}`: false, `{"ok":false}`: false, `{"ok":true,"at":1}`: false, `{"ok":true,"at":"soon"}`: false,
	} {
		if err := s.validate(schema, asJSON(json.RawMessage(body))); (err == nil) != fits {
			t.Errorf("%s: %v", body, err)
		}
	}
}
