package contract

import (
	"strings"
	"testing"

	"coffer/fsm/settings"
	"coffer/node"
	"coffer/node/command/operator"
)

// A slip of the pen would switch the whole API off, so it is refused wherever
// somebody may make it.
func TestAMisspeltSurfaceIsRefused(t *testing.T) {
	t.Parallel()
	var c node.Config
	err := c.Complete(settings.Development, func(name string) (string, bool) { return "aevoin", name == settings.Surfaces.Name })
	if err == nil || !strings.Contains(err.Error(), `"aevoin" is not an API; choose from aevion`) {
		t.Errorf("a node starts without any surface: %v", err)
	}
	dir := t.TempDir()
	startAPIIn(t, dir, map[string]string{settings.Surfaces.Name: " aevion,"})
	for text, right := range map[string]bool{"aevion": true, "": true, "aevion,aevoin": false} {
		if _, err := operator.NewOperator(dir).Change(t.Context(), settings.Surfaces.Name, &text); (err == nil) != right {
			t.Errorf("an operator sets %q: %v", text, err)
		}
	}
}
