package allroutes

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"maps"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/http/api/binding"
)

type keyedBatch struct {
	Rows []keyedRow `json:"rows" validate:"max=3"`
}

type keyedRow struct {
	Text   string       `json:"text"`
	Key    *string      `json:"key" rowkey:"true"`
	Free   binding.JSON `json:"free" validate:"omitempty,object"`
	Nested inner        `json:"nested"`
}

// keyedRowsByLibrary is what a second reading of the body gives.
func keyedRowsByLibrary(t *testing.T, body string) (rows []string) {
	var sent struct {
		Rows []map[string]jsontext.Value `json:"rows"`
	}
	if err := json.Unmarshal([]byte(body), &sent); err != nil {
		t.Fatal(err)
	}
	for _, row := range sent.Rows {
		if row["key"].Kind() != '"' {
			continue
		}
		delete(row, "key")
		rest, errRest := json.Marshal(row)
		canonical, err := binding.CanonicalJSON(nil, rest)
		if err != nil || errRest != nil {
			t.Fatal(err, errRest)
		}
		rows = append(rows, string(canonical))
	}
	return rows
}

func TestOnePassGivesEachKeyedRowItsCanonicalForm(t *testing.T) {
	random := seeded(t)
	plan, err := binding.PlanOf(reflect.TypeFor[keyedBatch]())
	if err != nil {
		t.Fatal(err)
	}
	for compared := 0; compared < 1000; {
		body := randomBody(plan, random)
		pass := binding.Pass{Body: []byte(body), Text: body, Canonical: []byte("path")}
		if _, taken := pass.Read(plan, reflect.New(plan.Of).Elem()); !taken {
			continue
		}
		var got []string
		for _, row := range pass.KeyedRows {
			got = append(got, string(row))
		}
		if diff := cmp.Diff(keyedRowsByLibrary(t, body), got); diff != "" {
			t.Fatalf("%s (-want +got):\n%s", body, diff)
		}
		if len(got) > 0 && !plan.MayHaveKeyedRows(body) {
			t.Fatalf("%s is not expected to have keyed rows", body)
		}
		compared += len(got)
	}
}

func FuzzFreeFormPairs(f *testing.F) {
	for _, object := range []string{
		`{"b":"1","a":"}"}`, `{ "b" : "é" , "a" : "" }`, `{"a":"1","a":"2"}`, `{"é":"","😀":"","\uffff":""}`, `{"a":"\""}`, `{"a":1}`, `{"a":"1",}`, `{}`, `{"a":{"b":"c"}}`,
	} {
		f.Add(object, true)
		f.Add(object, false)
	}
	plan, err := binding.PlanOf(reflect.TypeFor[keyedRow]())
	if err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, object string, keyed bool) {
		body := []byte(`{"free":` + object + `}`)
		var row keyedRow
		if !compareReading(t, plan, body, true, keyed) || json.Unmarshal(body, &row) != nil || row.Free.Compact() != nil {
			return
		}
		got, isPlain := binding.PlainPairs(row.Free)
		var want map[string]string
		if isPlain && (json.Unmarshal(row.Free, &want) != nil || !maps.Equal(got, want)) {
			t.Errorf("%s has the pairs %q, want %q", object, got, want)
		}
	})
}
