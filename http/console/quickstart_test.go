package console

import (
	"testing"

	"coffer/http/api"
)

func TestTheQuickstartSaysWhyANodeIsNotReady(t *testing.T) {
	content, err := quickstart(&Visit{console: &Console{Options: Options{
		Reasons:  func() []string { return []string{"no leader"} },
		Off:      func() []string { return nil },
		Surfaces: func() []*api.Surface { return nil },
	}}})
	if err != nil || content.Headline != "This node runs, but is not ready" || content.Blocks[0] != (Notice{Tone: LookAt, Title: "no leader"}) {
		t.Errorf("it says %+v, %v", content, err)
	}
}
