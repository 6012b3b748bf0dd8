package egress

import (
	"context"
	"crypto/tls"
	"errors"
	"net"

	"code.dny.dev/ssrf"
)

// Reason says why a call has failed, in words that whoever named the target may
// read: they tell nothing of the network on this side but that it has a proxy.
func Reason(err error) string {
	var timeout net.Error
	var name *net.DNSError
	var certificate *tls.CertificateVerificationError
	for _, known := range []error{ErrRehearsal, ErrSuperseded, ErrHistoryLost, ErrUnshipped, errProxyAway, errProxyLogin, errProxyTarget} {
		if errors.Is(err, known) {
			return known.Error()
		}
	}
	switch {
	case errors.Is(err, ssrf.ErrProhibitedIP), errors.Is(err, ssrf.ErrProhibitedNetwork):
		return "address not allowed"
	case errors.Is(err, context.DeadlineExceeded), errors.As(err, &timeout) && timeout.Timeout():
		return "no answer in time"
	case errors.As(err, &name):
		return "host not found"
	case errors.As(err, &certificate):
		return "certificate not valid"
	}
	return "connection failed"
}
