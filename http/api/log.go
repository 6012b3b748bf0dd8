package api

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"strings"
	"time"

	"coffer/store"
)

// Observer is told about requests; nil functions are skipped.
type Observer struct {
	Started  func()
	Finished func(surface, route string, status int, took time.Duration)
}

// label names the route in logs and metrics. It never holds a concrete path,
// which may carry tokens.
func (c *Call) label() string {
	if c.target != nil {
		return c.target.label
	}
	return "unrouted"
}

// log writes the one record of this request: never bodies, headers, queries or
// addresses of clients.
func (c *Call) log() {
	level := slog.LevelInfo
	if _, archived := errors.AsType[*store.ArchiveError](c.cause); c.status >= 500 || archived { // The latter may cut a download off.
		level = slog.LevelError
	}
	handler := c.mux.options.Logger.Handler()
	ctx := context.Background()
	if !handler.Enabled(ctx, level) {
		return
	}
	now := time.Now()
	record := slog.NewRecord(now, level, "request", 0)
	attributes := [...]slog.Attr{
		slog.String("route", c.label()),
		slog.Int("status", c.status),
		slog.Int64("dur_us", now.Sub(c.start).Microseconds()),
		slog.Int("bytes", c.bytes),
		slog.String("trace_id", c.trace),
		slog.String("actor", c.actor.ID),
		slog.Uint64("index", c.index),
		{}, {},
	}
	count := len(attributes) - 2
	if c.code != "" {
		attributes[count] = slog.String("code", c.code)
		count++
	}
	if c.cause != nil && c.status != http.StatusBadRequest { // that quotes what the client wrote
		attributes[count] = slog.String("cause", strings.ReplaceAll(c.cause.Error(), c.ip, "the client"))
		count++
	}
	record.AddAttrs(attributes[:count]...)
	// A log that cannot be written is its writer's concern; the answer is out.
	_ = handler.Handle(ctx, record)
}
