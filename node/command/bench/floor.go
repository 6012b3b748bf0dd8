//go:build measure

package bench

import (
	"context"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/exec"
)

// floor is the load of P1 against net/http doing nothing, in a process of its own. No
// program on net/http is faster on this machine, and figures of two machines compare by it.
var floor = benchmark{id: "floor", measure: func(ctx context.Context, b *bank) ([]figure, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	server := exec.CommandContext(ctx, self)
	server.Env, server.SysProcAttr = append(os.Environ(), floorVariable+"=1"), attributes()
	out, err := server.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := server.Start(); err != nil {
		return nil, err
	}
	defer func() { _, _ = server.Process.Kill(), server.Wait() }()
	empty := *b
	empty.nodes = []*node{{running: &process{Cmd: server}}}
	if _, err := fmt.Fscanln(out, &empty.nodes[0].address); err != nil {
		return nil, fmt.Errorf("read the address of the empty server: %w", err)
	}
	m, err := empty.load(ctx, empty.singles())
	return m.rate("requests of P1 to net/http doing nothing", 0), err
}}

const floorVariable = "COFFER_BENCH_FLOOR"

// serveFloor makes this process the server of floor, if it was started for that. Then it never returns.
func serveFloor() {
	if os.Getenv(floorVariable) == "" {
		return
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(listener.Addr())
	log.Fatal(http.Serve(listener, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, `{"transactionId":""}`)
	})))
}
