package node

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTheCheckNamesWhatAStartWouldIgnoreOrFailAt(t *testing.T) {
	file := filepath.Join(t.TempDir(), "data")
	noError(t, os.WriteFile(file, nil, 0o600))
	variables := map[string]string{"COFFER_DUAL_CONTROL": "1", "NODE_ENV": "development"}
	c := Config{DataDir: file, HTTPAddr: defaultAddress, Cluster: "127.0.0.1:7001"}
	review := c.Review(func(name string) (string, bool) {
		text, set := variables[name]
		return text, set
	})
	found := strings.Join(append(review.Mistakes, review.Lacks...), "\n")
	for _, want := range []string{file + " is not a directory", "COFFER_DUAL_CONTROL has no effect", "will not start in a cluster that is in production"} {
		if !strings.Contains(found, want) {
			t.Errorf("%q is missing in:\n%s", want, found)
		}
	}
}
