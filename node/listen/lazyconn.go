package listen

import (
	"errors"
	"net"
	"time"
)

// lazyConn is a socket that sets its deadlines as late as it can.
type lazyConn struct {
	net.Conn
	reading, writing deadline
}

func newLazyConn(socket net.Conn) *lazyConn {
	return &lazyConn{Conn: socket, reading: deadline{arm: socket.SetReadDeadline}, writing: deadline{arm: socket.SetWriteDeadline}}
}

func (c *lazyConn) SetDeadline(at time.Time) error {
	return errors.Join(c.SetReadDeadline(at), c.SetWriteDeadline(at))
}

func (c *lazyConn) SetReadDeadline(at time.Time) error { return c.reading.set(at) }

func (c *lazyConn) SetWriteDeadline(at time.Time) error { return c.writing.set(at) }

func (c *lazyConn) Read(p []byte) (int, error) {
	for {
		c.reading.begin()
		n, err := c.Conn.Read(p)
		if !c.reading.end(err) {
			return n, err
		}
		if n > 0 {
			return n, nil
		}
	}
}

func (c *lazyConn) Write(p []byte) (written int, err error) {
	for {
		c.writing.begin()
		n, err := c.Conn.Write(p[written:])
		written += n
		if !c.writing.end(err) {
			return written, err
		}
	}
}

func (c *lazyConn) CloseWrite() error { return closeWrite(c.Conn) }

func closeWrite(conn net.Conn) error {
	half, canClose := conn.(interface{ CloseWrite() error })
	if !canClose {
		return errors.ErrUnsupported
	}
	return half.CloseWrite()
}
