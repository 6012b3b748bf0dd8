package witness

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"time"

	"golang.org/x/net/netutil"
)

const (
	addPath        = "/add-checkpoint"
	sizeMedia      = "text/x.tlog.size"
	maxConnections = 256
	clientPatience = 10 * time.Second
)

// Serve answers on a listener until the context ends. It speaks plain HTTP: requests
// and cosignatures are public, and signed.
func (w *Witness) Serve(ctx context.Context, listener net.Listener, logger *slog.Logger) error {
	server := &http.Server{Handler: w.Handler(logger), ReadTimeout: clientPatience, WriteTimeout: clientPatience, MaxHeaderBytes: 8 << 10}
	ended := make(chan error, 1)
	go func() { ended <- server.Serve(netutil.LimitListener(listener, maxConnections)) }()
	select {
	case err := <-ended:
		return err
	case <-ctx.Done():
		err := server.Shutdown(context.WithoutCancel(ctx)) // the timeouts bound it
		<-ended
		return err
	}
}

// Handler answers POST /add-checkpoint.
func (w *Witness) Handler(logger *slog.Logger) http.Handler {
	routes := http.NewServeMux()
	routes.HandleFunc("POST "+addPath, func(out http.ResponseWriter, in *http.Request) {
		cosigned, err := w.CosignFrom(in.Body)
		refusal, refused := errors.AsType[Refusal](err)
		switch {
		case err == nil:
			_, _ = out.Write(lastLine(cosigned)) // a log that misses it asks again
		case !refused:
			logger.Error("nothing is cosigned", "err", err)
			http.Error(out, "the witness cannot save its state, so it has cosigned nothing", http.StatusInternalServerError)
		case refusal.Status == http.StatusConflict:
			out.Header().Set("Content-Type", sizeMedia)
			out.WriteHeader(refusal.Status)
			fmt.Fprintln(out, refusal.Size)
		default:
			logger.Warn("refused", "status", refusal.Status, "reason", refusal.Error(), "from", in.RemoteAddr)
			http.Error(out, refusal.Error(), refusal.Status)
		}
	})
	return routes
}

// CosignFrom reads a request from a connection or a file, and cosigns it now.
func (w *Witness) CosignFrom(request io.Reader) ([]byte, error) {
	body, err := io.ReadAll(io.LimitReader(request, MaxMessage+1))
	if err != nil {
		return nil, errors.Join(err, Refusal{Status: http.StatusBadRequest})
	}
	return w.Cosign(body, time.Now())
}

func lastLine(text []byte) []byte {
	return text[bytes.LastIndexByte(text[:len(text)-1], '\n')+1:]
}
