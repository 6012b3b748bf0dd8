package contract

import (
	"cmp"
	"context"
	"io"
	"maps"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
	gocmp "github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"coffer/http/api"
	"coffer/http/api/apitest"
	"coffer/node"
)

// TestOpenAPI holds the documents of every surface against their goldens, an
// independent validator and the routes of the node.
func TestOpenAPI(t *testing.T) {
	n := startAPI(t, nil)
	for _, surface := range declaredSurfaces() {
		t.Run(surface.Name, func(t *testing.T) {
			whole := loadDocument(t, fetchDocument(t, n, surface.Documents[0].Path))
			for i, d := range surface.Documents {
				golden := surface.Name
				if i > 0 {
					golden = path.Base(path.Dir(d.Path))
				}
				t.Run("document/"+golden, func(t *testing.T) {
					body := fetchDocument(t, n, d.Path)
					compareGolden(t, filepath.Join("../../testdata/openapi", golden+".json"), body)
					checkDocument(t, loadDocument(t, body), whole, path.Dir(d.Path))
				})
			}
			for _, path := range ofServer[surface.Name] {
				checkPlain(t, n, whole, path)
				whole.Paths.Delete(path)
			}
			t.Run("routes", func(t *testing.T) { checkInventory(t, &surface, whole) })
			t.Run("methods", func(t *testing.T) { checkMethods(t, n, whole) })
			t.Run("tags", func(t *testing.T) { checkTags(t, whole) })
		})
	}
}

// ofServer are the paths in a surface's document that the server answers without a route.
var ofServer = map[string][]string{"virtuoz": {"/docs", "/metrics"}}

// checkPlain wants the node to answer such a path as the document says.
func checkPlain(t *testing.T, n *node.Node, document *openapi3.T, path string) {
	response, err := http.Get(n.URL() + path)
	if err != nil {
		t.Fatal(err)
	}
	response.Body.Close()
	item, media := document.Paths.Value(path), response.Header.Get("Content-Type")
	if item == nil || response.StatusCode != http.StatusOK || item.Get.Responses.Status(http.StatusOK).Value.Content.Get(media) == nil {
		t.Errorf("%s answers %s as %s, which the document does not say", path, response.Status, media)
	}
}

// checkDocument wants a valid document of operations that the whole one has too.
// The paths of one for partners may be relative to where it stands.
func checkDocument(t *testing.T, document, whole *openapi3.T, folder string) {
	if err := document.Validate(context.Background()); err != nil {
		t.Error(err)
	}
	for _, o := range operations(document) {
		item := whole.Paths.Value(o.path)
		if item == nil {
			item = whole.Paths.Value(folder + o.path)
		}
		if item == nil || item.GetOperation(o.method) == nil {
			t.Errorf("%s is not in the document of the surface", o.name())
		}
	}
}

// TestOpenAPIValidatorRefuses shows that the validator looks at what it is given.
func TestOpenAPIValidatorRefuses(t *testing.T) {
	good, err := os.ReadFile("../../testdata/openapi/ztide.json")
	if err != nil {
		t.Fatal(err)
	}
	for _, damage := range [][2]string{
		{`"type": "string"`, `"type": "strings"`},
		{`"description": "Created"`, `"describes": "Created"`},
		{`"in": "query"`, `"in": "nowhere"`},
		{`#/components/schemas/`, `#/components/nothing/`},
	} {
		bad := strings.Replace(string(good), damage[0], damage[1], 1)
		if bad == string(good) {
			t.Fatalf("the golden has no %s", damage[0])
		}
		document, err := openapi3.NewLoader().LoadFromData([]byte(bad))
		if err == nil {
			err = document.Validate(context.Background())
		}
		if err == nil {
			t.Errorf("%s passes", damage[1])
		}
	}
}

// TestOpenAPIForPartners is what the contract says about the QPayNet document.
func TestOpenAPIForPartners(t *testing.T) {
	n := startAPI(t, map[string]string{"PUBLIC_BACKEND_URL": "https://money.example"})
	document := loadDocument(t, fetchDocument(t, n, "/api/qpaynet/openapi.json"))
	if got := document.Servers[0].URL; got != "/api/qpaynet" { // a call that is tried goes where the document came from
		t.Errorf("the first server is %s", got)
	}
	if got := document.Servers[1].URL; got != "https://money.example/api/qpaynet" {
		t.Errorf("the second server is %s", got)
	}
	if !strings.Contains(document.Info.Title, "QPayNet") {
		t.Errorf("the title is %q", document.Info.Title)
	}
	for path := range document.Paths.Map() {
		if strings.HasPrefix(path, "/api/") || strings.HasPrefix(path, "/admin") {
			t.Errorf("%s is for partners", path)
		}
	}
	codes, _ := document.Extensions["x-error-codes"].(map[string]any)
	equalLists(t, "groups of codes", []string{"auth", "idempotency", "lifecycle", "money", "rate", "validation"}, slices.Collect(maps.Keys(codes)))
	for group, code := range map[string]string{
		"money": "insufficient_balance", "lifecycle": "tx_already_refunded", "idempotency": "idempotency_key_body_mismatch",
	} {
		members, _ := codes[group].(map[string]any)
		if text, _ := members[code].(string); text == "" {
			t.Errorf("x-error-codes does not explain %s.%s", group, code)
		}
	}
	webhooks, _ := document.Extensions["x-webhook-contract"].(map[string]any)
	for _, member := range []string{"eventTypes", "headers", "retries", "verification"} {
		if webhooks[member] == nil {
			t.Errorf("x-webhook-contract has no %s", member)
		}
	}
}

// fetchDocument gets a document as any client would.
func fetchDocument(t *testing.T, n *node.Node, path string) []byte {
	t.Helper()
	response, err := http.Get(n.URL() + path)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		t.Fatalf("GET %s answers %s: %v", path, response.Status, err)
	}
	return body
}

func loadDocument(t *testing.T, body []byte) *openapi3.T {
	t.Helper()
	document, err := openapi3.NewLoader().LoadFromData(body)
	if err != nil {
		t.Fatal(err)
	}
	if document.OpenAPI != "3.1.0" {
		t.Errorf("the document is of OpenAPI %s", document.OpenAPI)
	}
	return document
}

// compareGolden compares bytes with a golden, or writes it with -update.
func compareGolden(t *testing.T, path string, got []byte) {
	t.Helper()
	if apitest.Update() {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, got, 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatalf("%v; make it with -update", err)
	}
	if diff := gocmp.Diff(strings.Split(string(want), "\n"), strings.Split(string(got), "\n")); diff != "" {
		t.Errorf("%s is another document now (-want +got); read it and use -update:\n%s", path, diff)
	}
}

// operation is an operation of a document with the path a client calls.
type operation struct {
	method, path string
	*openapi3.Operation
}

func (o operation) name() string { return o.method + " " + o.path }

func operations(document *openapi3.T) (all []operation) {
	for path, item := range document.Paths.Map() {
		for method, o := range item.Operations() {
			all = append(all, operation{method, path, o})
		}
	}
	slices.SortFunc(all, func(a, b operation) int { return cmp.Or(cmp.Compare(a.path, b.path), cmp.Compare(a.method, b.method)) })
	return all
}

func equalLists(t *testing.T, what string, want, got []string) {
	t.Helper()
	if diff := gocmp.Diff(want, got, cmpopts.SortSlices(strings.Compare), cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("%s (-want +got):\n%s", what, diff)
	}
}

// checkInventory compares a document with what the areas declare: no route is
// left out, none is made up, and each needs the credentials it says.
func checkInventory(t *testing.T, surface *api.Surface, document *openapi3.T) {
	var declared []string
	for _, area := range surface.Areas {
		for _, route := range area.Routes {
			if !route.Spec.Hidden {
				declared = append(declared, route.Method+" "+area.Prefix+strings.ReplaceAll(route.Pattern, "...}", "}")+" ["+strings.Join(needed(surface, route), " ")+"]")
			}
		}
	}
	var described []string
	for _, o := range operations(document) {
		described = append(described, o.name()+" ["+strings.Join(schemes(o), " ")+"]")
	}
	equalLists(t, "routes", declared, described)
}

// needed are the schemes of a route, each with those that come with it.
func needed(surface *api.Surface, route api.Route) (names []string) {
	if heeded := route.Spec.Auth.Heeded(); len(heeded) > 0 {
		return heeded
	}
	for _, name := range route.Spec.Auth.Schemes() {
		names = append(names, name)
		at := slices.IndexFunc(surface.Schemes, func(s api.Scheme) bool { return s.Name == name })
		for _, further := range surface.Schemes[at].With {
			names = append(names, further.Name)
		}
	}
	return names
}

// schemes are the credentials of which an operation takes one.
func schemes(o operation) (list []string) {
	if o.Security == nil {
		return nil
	}
	for _, requirement := range *o.Security {
		list = append(list, slices.Sorted(maps.Keys(requirement))...)
	}
	return list
}

var parameterForm = regexp.MustCompile(`\{[^}]*\}`)

// checkMethods asks the node itself which methods the path of each operation
// answers: those of the document and no other.
func checkMethods(t *testing.T, n *node.Node, document *openapi3.T) {
	all := operations(document)
	for path := range document.Paths.Map() {
		want := []string{http.MethodOptions}
		for _, o := range all { // /kyc/personal is a path of /kyc/{userId}, too
			if _, fits := pathFits(o.path, path); fits && !slices.Contains(want, o.method) {
				want = append(want, o.method)
			}
		}
		if slices.Contains(want, http.MethodGet) {
			want = append(want, http.MethodHead)
		}
		slices.Sort(want)
		r, err := http.NewRequest(http.MethodOptions, n.URL()+parameterForm.ReplaceAllString(path, "any"), nil)
		if err != nil {
			t.Fatal(err)
		}
		response, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		response.Body.Close()
		got := strings.Split(response.Header.Get("Access-Control-Allow-Methods"), ", ")
		if response.StatusCode != http.StatusNoContent || !slices.Equal(got, want) {
			t.Errorf("%s answers %s and allows %v, the document has %v", path, response.Status, got, want)
		}
	}
}

// checkTags wants every operation under one tag that the document explains.
func checkTags(t *testing.T, document *openapi3.T) {
	used := map[string]bool{}
	for _, o := range operations(document) {
		if len(o.Tags) != 1 || document.Tags.Get(o.Tags[0]) == nil || document.Tags.Get(o.Tags[0]).Description == "" {
			t.Errorf("%s has the tags %v", o.name(), o.Tags)
			continue
		}
		used[o.Tags[0]] = true
	}
	for _, tag := range document.Tags {
		if !used[tag.Name] {
			t.Errorf("nothing has the tag %s", tag.Name)
		}
	}
}
