package api

import (
	"log"
	"log/slog"
	"net/http"
	"regexp"
	"strings"
	"time"
)

// Limits of a connection. Slow clients are cut, idle ones closed.
const (
	ReadHeaderTimeout = 5 * time.Second
	ReadTimeout       = 30 * time.Second // header and body
	WriteTimeout      = 60 * time.Second // streams set their own
	IdleTimeout       = 75 * time.Second // balancers reuse a connection for up to 60
	MaxHeaderBytes    = 32 << 10         // request line and headers, else 431
	MaxStreams        = 100              // of one HTTP/2 connection
)

// streamWindow is how many bytes of a body HTTP/2 takes before they are read. The window of a
// connection holds those of all its streams, or bodies that wait for their turn would stall the others.
const streamWindow = 128 << 10

// headerSlack is what net/http reads beyond Server.MaxHeaderBytes.
const headerSlack = 4 << 10

// NewHTTPServer makes a server with these limits. Errors of connections go to
// the logger at level warn.
func NewHTTPServer(handler http.Handler, logger *slog.Logger) *http.Server {
	return &http.Server{
		Handler:                      handler,
		ReadHeaderTimeout:            ReadHeaderTimeout,
		ReadTimeout:                  ReadTimeout,
		WriteTimeout:                 WriteTimeout,
		IdleTimeout:                  IdleTimeout,
		MaxHeaderBytes:               MaxHeaderBytes - headerSlack,
		DisableGeneralOptionsHandler: true,
		HTTP2:                        &http.HTTP2Config{MaxConcurrentStreams: MaxStreams, MaxReceiveBufferPerStream: streamWindow, MaxReceiveBufferPerConnection: MaxStreams * streamWindow},
		ErrorLog:                     log.New(connectionLog{logger}, "", 0),
	}
}

// connectionLog takes what net/http says of connections, without whose they are.
type connectionLog struct{ logger *slog.Logger }

var peerAddress = regexp.MustCompile(`(\d+\.\d+\.\d+\.\d+|\[[0-9a-f:.%\w]+\]):\d+`)

// Write logs one line.
func (l connectionLog) Write(line []byte) (int, error) {
	l.logger.Warn(peerAddress.ReplaceAllString(strings.TrimSpace(string(line)), "a client"))
	return len(line), nil
}
