//go:build rig

package node

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net"
	"os"

	"coffer/http/service/bank/banklink/folder"
)

// linkStepsVariable names the environment variable that holds the Unix socket of a fault test. The node connects to that
// socket before and after each step in a bank's folder, and waits until the test closes the connection. If the test sends
// any text, that text becomes the error of the step.
const linkStepsVariable = "COFFER_TEST_LINK_STEPS"

func init() {
	socket := os.Getenv(linkStepsVariable)
	if socket == "" {
		return
	}
	folder.Intercept = func(step string, do func() error) error {
		err := reportLinkStep(socket, "before "+step)
		if err != nil {
			return err
		}
		err = do()
		return cmp.Or(reportLinkStep(socket, "after "+step), err)
	}
}

func reportLinkStep(socket, point string) error {
	conn, err := net.Dial("unix", socket)
	if err != nil {
		return err
	}
	defer func() { _ = conn.Close() }()
	_, err = fmt.Fprintf(conn, "%d %q\n", os.Getpid(), point)
	if err != nil {
		return err
	}
	words, err := io.ReadAll(conn)
	if len(words) > 0 {
		return errors.New(string(words))
	}
	return err
}
