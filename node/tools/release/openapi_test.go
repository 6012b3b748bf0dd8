package release

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/oasdiff/oasdiff/checker"
	"github.com/oasdiff/oasdiff/diff"
	"github.com/oasdiff/oasdiff/load"
)

// levels adjusts oasdiff to the promise of a release: anything may be added, and
// nothing may be removed, not even a member that an answer does not always have.
var levels = map[string]checker.Level{
	checker.ResponseOptionalPropertyRemovedId: checker.ERR,
	checker.ResponsePropertyEnumValueAddedId:  checker.INFO,
}

// breakingChanges lists what oasdiff finds broken between two versions of a document.
func breakingChanges(t *testing.T, released, today []byte) (breaks []string) {
	t.Helper()
	parse := func(text []byte) *load.SpecInfo {
		document, err := openapi3.NewLoader().LoadFromData(text)
		check(t, err)
		return &load.SpecInfo{Spec: document}
	}
	report, err := diff.GetFromSpecInfo(diff.NewConfig(), parse(released), parse(today))
	check(t, err)
	config, words := checker.NewConfig(checker.GetAllChecks(), checker.WithSeverityLevels(levels)), checker.NewDefaultLocalizer()
	for _, change := range checker.CheckBackwardCompatibility(config, report) {
		breaks = append(breaks, fmt.Sprintf("%s %s: %s: %s", change.GetOperation(), change.GetPath(), change.GetId(), change.GetUncolorizedText(words)))
	}
	return breaks
}

func compact(t *testing.T, text []byte) []byte {
	var dense bytes.Buffer
	check(t, json.Compact(&dense, text))
	return dense.Bytes()
}

func pinnedDocuments(t *testing.T) map[string]json.RawMessage {
	return decode[map[string]json.RawMessage](t, read(t, filepath.Join(pinned, documentsFixture)))
}

// apiBreaks lists the breaking changes of a document that concern what the manual shows.
func (m *manual) apiBreaks(t *testing.T, document string, released, today []byte) []string {
	if today == nil {
		return []string{document + " is gone"}
	}
	before, now := compact(t, released), compact(t, today)
	if bytes.Equal(before, now) {
		return nil
	}
	return linesWhere(breakingChanges(t, before, now), func(line string) bool { return m.showsChange(document, line) })
}

func TestTheAPIsOfAReleaseStillHold(t *testing.T) {
	t.Parallel()
	m, released, today := pinnedManual(t), pinnedDocuments(t), documents(t)
	var breaks []string
	for _, name := range slices.Sorted(maps.Keys(released)) {
		breaks = append(breaks, m.apiBreaks(t, name, released[name], today[name])...)
	}
	expectOnly(t, apiDifferences, breaks)
}

func TestOnlyWhatTheManualShowsOfTheAdminAPIMustHold(t *testing.T) {
	t.Parallel()
	const released = `{"openapi":"3.1.0","info":{"title":"t","version":"1"},"paths":{"/users":{"get":{
		"responses":{"200":{"description":"OK","content":{"application/json":{"schema":{"type":"object","properties":{
			"users":{"type":"array","items":{"type":"object","properties":{"roles":{"type":"integer"},"unshown":{"type":"boolean"}}}}}}}}}}}}}}`
	m := pinnedManual(t)
	for _, c := range []struct {
		document, old, new string
		isBreak            bool
	}{
		{adminDocument, `"roles"`, `"other"`, true},
		{adminDocument, `"integer"`, `"string"`, true},
		{adminDocument, `"unshown"`, `"other"`, false},
		{adminDocument, `"/users"`, `"/other"`, false},
		{"/ledger/v1/openapi.json", `"unshown"`, `"other"`, true},
		{"/ledger/v1/openapi.json", `"/users"`, `"/other"`, true},
	} {
		breaks := m.apiBreaks(t, c.document, []byte(released), []byte(strings.Replace(released, c.old, c.new, 1)))
		if (len(breaks) > 0) != c.isBreak {
			t.Errorf("%s in place of %s in %s gives %q", c.new, c.old, c.document, breaks)
		}
	}
}

func TestABrokenAPIIsNoticed(t *testing.T) {
	const released = `{"openapi":"3.1.0","info":{"title":"t","version":"1"},"paths":{"/pay":{"post":{
		"parameters":[{"name":"dryRun","in":"query","schema":{"type":"boolean"}}],
		"requestBody":{"content":{"application/json":{"schema":{"type":"object","required":[],"properties":{"memo":{"type":"string"}}}}}},
		"responses":{"200":{"description":"OK","content":{"application/json":{"schema":{"type":"object","properties":{
			"fee":{"type":"integer"},"status":{"type":"string","enum":["paid"]}}}}}}}}}}}`
	for _, c := range []struct{ old, new, want string }{
		{`"/pay"`, `"/send"`, "api-path-removed-without-deprecation"},
		{`"dryRun"`, `"trial"`, "request-parameter-removed"},
		{`"in":"query"`, `"in":"query","required":true`, "request-parameter-became-required"},
		{`"memo"`, `"note"`, "request-property-removed"},
		{`"required":[]`, `"required":["memo"]`, "request-property-became-required"},
		{`"fee"`, `"charge"`, "response-optional-property-removed"},
		{`"integer"`, `"string"`, "response-property-type-changed"},
		{`"fee":`, `"tax":{"type":"integer"},"fee":`, ""},
		{`["paid"]`, `["paid","held"]`, ""},
	} {
		got := strings.Join(breakingChanges(t, []byte(released), []byte(strings.Replace(released, c.old, c.new, 1))), "\n")
		if !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s in place of %s gives %q, want %q", c.new, c.old, got, c.want)
		}
	}
}
