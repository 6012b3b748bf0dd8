package openapi

import (
	"testing"

	"coffer/http/api"
	"coffer/store"
)

func TestOnlyThePointerToAnIDMayBeNull(t *testing.T) {
	type ids struct {
		Before  store.ID  `json:"before"`
		Pointer *store.ID `json:"pointer"`
		After   store.ID  `json:"after"`
	}
	surface := testSurface()
	surface.Areas[0].Routes = []api.Route{api.Get("/ids", handle[api.Empty, ids], api.Spec{Summary: "Show ids", Auth: api.Public})}
	members := validate(t, makeDocument(t, surface, testOptions())).Components.Schemas["OpenapiIds"].Value.Properties
	for name, want := range map[string]bool{"before": false, "pointer": true, "after": false} {
		if got := members[name].Value.Type.Includes("null"); got != want {
			t.Errorf("%s may be null: %t, want %t", name, got, want)
		}
	}
}
