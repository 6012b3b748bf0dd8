package bench

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"slices"
	"strconv"
	"strings"
)

// client is one keep-alive HTTP/1.1 connection that sends ready-made bytes and
// reads no more of an answer than status, length and body. Its end is that of
// the context it was dialed with.
type client struct {
	net.Conn
	reader *bufio.Reader
	body   []byte
	detach func() bool
}

// dial connects to host:port, or to a socket if the address is a path.
func dial(ctx context.Context, address string) (*client, error) {
	connection, err := connect(ctx, address)
	if err != nil {
		return nil, err
	}
	detach := context.AfterFunc(ctx, func() { connection.Close() })
	return &client{Conn: connection, reader: bufio.NewReader(connection), detach: detach}, nil
}

func connect(ctx context.Context, address string) (net.Conn, error) {
	if address[0] == '/' {
		return new(net.Dialer).DialContext(ctx, "unix", address)
	}
	address, isTLS := strings.CutPrefix(address, tlsScheme)
	if !isTLS {
		return new(net.Dialer).DialContext(ctx, "tcp", address)
	}
	own, err := ownCertificate()
	if err != nil {
		return nil, err
	}
	return (&tls.Dialer{Config: own.clients}).DialContext(ctx, "tcp", address)
}

// refusal is an answer whose status is not one of success.
type refusal struct{ status, body string }

func (r *refusal) Error() string { return fmt.Sprintf("answer %s: %.300s", r.status, r.body) }

func (c *client) close() {
	c.detach()
	c.Close()
}

// exchange sends a request and returns the body of a good answer, valid until
// the next call.
func (c *client) exchange(request []byte) ([]byte, error) {
	if _, err := c.Write(request); err != nil {
		return nil, err
	}
	line, err := c.reader.ReadSlice('\n')
	if err != nil {
		return nil, err
	}
	if len(line) < 12 {
		return nil, fmt.Errorf("answer begins with %q", line)
	}
	good, status := line[9] == '2', string(line[9:12])
	length := 0
	for len(line) > 2 {
		if line, err = c.reader.ReadSlice('\n'); err != nil {
			return nil, err
		}
		if value, found := bytes.CutPrefix(line, []byte("Content-Length: ")); found {
			if length, err = strconv.Atoi(string(bytes.TrimSpace(value))); err != nil {
				return nil, err
			}
		}
	}
	c.body = slices.Grow(c.body[:0], length)[:length]
	if _, err := io.ReadFull(c.reader, c.body); err != nil {
		return nil, err
	}
	if !good {
		return nil, &refusal{status: status, body: string(c.body)}
	}
	return c.body, nil
}

// call makes one request outside a measured loop and decodes its answer.
func (c *client) call(method, path, token string, in, out any, headers ...string) error {
	body, err := json.Marshal(in)
	if err != nil {
		return err
	}
	answer, err := c.exchange(appendRequest(nil, method, path, token, body, headers...))
	if err == nil {
		err = json.Unmarshal(answer, out)
	}
	if err != nil {
		return fmt.Errorf("%s %s: %w", method, path, err)
	}
	return nil
}

// ask is a GET on a connection of its own, without a token.
func ask(ctx context.Context, address, path string, out any) error {
	c, err := dial(ctx, address)
	if err != nil {
		return err
	}
	defer c.close()
	return c.call("GET", path, "", nil, out)
}

// appendRequest renders a request; all but a GET have a body and a new
// idempotency key.
func appendRequest(to []byte, method, path, token string, body []byte, headers ...string) []byte {
	to = fmt.Appendf(to, "%s %s HTTP/1.1\r\nHost: localhost\r\n", method, path)
	for _, header := range headers {
		to = append(append(to, header...), "\r\n"...)
	}
	if token != "" {
		to = append(append(append(to, "Authorization: Bearer "...), token...), "\r\n"...)
	}
	if method == "GET" {
		return append(to, "\r\n"...)
	}
	to = fmt.Appendf(to, "Idempotency-Key: %016x%016x\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n",
		rand.Uint64(), rand.Uint64(), len(body))
	return append(to, body...)
}

type object = map[string]any
