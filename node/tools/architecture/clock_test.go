package architecture

import (
	"go/ast"
	"go/types"
	"maps"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// systemDates lists the files that may take a date from the system's clock, and why.
var systemDates = map[string]string{
	"http/ledger/client/webhook.go":         "the client runs in another program",
	"http/service/screening/match/score.go": "the year only tells a placeholder from a date of birth",
	"http/settings.go":                      "it only asks whether a zone has summer time",
	"node/offline/recoverystore.go":         "no node runs during a recovery",
	"node/offline/takeover.go":              "no node runs during a restore",
	"node/command/operator/report.go":       "the command line is another process",
	"node/command/probe/watch.go":           "the command line is another process",
}

// systemDate matches a call that makes a date of the system's clock, or compares a stored time with it.
var systemDate = regexp.MustCompile(`^(store\.TimeOf\(time\.Now\(\)|time\.Now\(\)\.(UTC|In|Year|Format|Unix|AddDate)|time\.(Since|Until)\(time\.Unix)`)

func TestDatesComeFromTheClockOfTheNode(t *testing.T) {
	unseen := maps.Clone(systemDates)
	for _, s := range sources(t) {
		isOutside := s.folder == "node/command/bench" || strings.HasSuffix(s.folder, "/double")
		if s.test || isOutside || !isProduct(s.folder) {
			continue
		}
		path := filepath.ToSlash(s.path)
		for node := range ast.Preorder(s.file) {
			call, isCall := node.(*ast.CallExpr)
			if !isCall || !systemDate.MatchString(types.ExprString(call)) {
				continue
			}
			delete(unseen, path)
			if systemDates[path] == "" {
				t.Errorf("%s takes a date from the system: use package clock", s.set.Position(call.Pos()))
			}
		}
	}
	for path := range unseen {
		t.Errorf("%s takes no date from the system: take it off the list", path)
	}
}
