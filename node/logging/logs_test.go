package logging

import (
	"log/slog"
	"regexp"
	"strings"
	"testing"
)

func TestARecordOfTheLogBeginsWithItsTimeAndLevel(t *testing.T) {
	var out strings.Builder
	logger, closeLogs := NewLogger(&out, slog.LevelInfo)
	logger.Info("hello", "time", 1)
	closeLogs()
	if !regexp.MustCompile(`^\{"ts":"[^"]+","level":"INFO","msg":"hello","time":1}\n$`).MatchString(out.String()) {
		t.Errorf("the log holds %s", &out)
	}
}
