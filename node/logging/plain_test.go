package logging

import (
	"bytes"
	"errors"
	"log/slog"
	"testing"
	"time"
)

func FuzzPlainLinesAreThoseOfSlog(f *testing.F) {
	for _, text := range []string{"POST /ledger/v1/holds/{id}", "", "<&>", "a\"b", "a\nb", "é\xff", "\x7f"} {
		f.Add("request", "route", text, int64(1_790_000_000_123_456_000))
		f.Add(text, text, "plain", int64(-1))
	}
	f.Fuzz(func(t *testing.T, message, key, text string, number int64) {
		var out bytes.Buffer
		logger, closeLogs := NewLogger(&out, slog.LevelInfo)
		record := slog.NewRecord(time.Unix(0, number), slog.LevelInfo, message, 0)
		record.AddAttrs(slog.String(key, text), slog.Int64("signed", number), slog.Uint64("unsigned", uint64(number)))
		handler := logger.Handler().(plain)
		err := errors.Join(handler.Handle(t.Context(), record), handler.urgent.Handle(t.Context(), record))
		closeLogs()
		lines := bytes.SplitAfter(out.Bytes(), []byte("\n"))
		if err != nil || len(lines) != 3 || !bytes.Equal(lines[0], lines[1]) {
			t.Errorf("%v\n%s", err, &out)
		}
	})
}
