package logging

import (
	"context"
	"log/slog"
	"strconv"
	"time"
)

// plain is the handler of a logger without attributes of its own, such as the access log.
type plain struct{ urgent }

func (p plain) Handle(ctx context.Context, record slog.Record) error {
	var room [512]byte
	line, ok := appendPlain(room[:0], &record)
	if !ok {
		return p.urgent.Handle(ctx, record)
	}
	_, err := p.logs.Write(line)
	return err
}

// appendPlain appends the line that slog's JSON handler and logs.Write would make of a record.
// It gives up unless the record has only whole numbers and texts that need no escapes, like that of most requests.
func appendPlain(line []byte, record *slog.Record) (_ []byte, ok bool) {
	line = append(line, `{"ts":"`...)
	line = record.Time.AppendFormat(line, time.RFC3339Nano)
	line = append(line, `","level":"INFO","msg":`...)
	line, ok = appendText(line, record.Message)
	if !ok || record.Level != slog.LevelInfo || record.Time.IsZero() {
		return nil, false
	}
	record.Attrs(func(attribute slog.Attr) bool {
		line, ok = appendAttribute(line, attribute)
		return ok
	})
	return append(line, "}\n"...), ok
}

func appendAttribute(line []byte, attribute slog.Attr) (_ []byte, ok bool) {
	line, ok = appendText(append(line, ','), attribute.Key)
	if !ok {
		return line, false
	}
	line = append(line, ':')
	switch value := attribute.Value; value.Kind() {
	case slog.KindString:
		return appendText(line, value.String())
	case slog.KindInt64:
		return strconv.AppendInt(line, value.Int64(), 10), true
	case slog.KindUint64:
		return strconv.AppendUint(line, value.Uint64(), 10), true
	default:
		return line, false
	}
}

func appendText(line []byte, text string) (_ []byte, ok bool) {
	for _, c := range []byte(text) {
		if c < ' ' || c > '~' || c == '"' || c == '\\' {
			return line, false
		}
	}
	line = append(line, '"')
	line = append(line, text...)
	return append(line, '"'), true
}
