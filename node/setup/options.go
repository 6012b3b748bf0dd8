package setup

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"coffer/node/offsite"
)

// Options describe an installation that is to be set up.
type Options struct {
	Dir      string
	Cluster  string   // the permanent name of the hash chain; coffer init makes one up if it is empty
	Surfaces []string // at least one
	Nodes    []string // each as NAME=HOST:PORT; none for a single node
	Hosts    []string // further names under which clients reach the API
	APIPort  int

	// Certificate and Key are the operator's own for the API, PEM. Without them Make creates an authority.
	Certificate, Key []byte

	OffsiteURL string
	Offsite    offsite.Address // of OffsiteURL
	// StoreCredentials are the variables with which the nodes reach the store. The recovery folder does not get them.
	StoreCredentials map[string]string

	KeyService *KeyService // nil if secrets are written in clear
}

// KeyService wraps the secrets.
type KeyService struct {
	URL         string
	Authorities []byte // PEM; nil for those of the system
	Wrap        func(ctx context.Context, secret []byte) (string, error)
}

const (
	// maxNodes is the largest cluster. More voters only slow writes down.
	maxNodes = 7
	// maxHosts bounds the further names in a certificate.
	maxHosts = 20
	// singleNode is the name of the only node, if the operator has named none.
	singleNode = "a"
)

var (
	nodeName = regexp.MustCompile(`^[a-z0-9][a-z0-9_-]{0,62}$`)
	hostName = regexp.MustCompile(`^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)*[a-z]([a-z0-9-]{0,61}[a-z0-9])?$`)
)

// machine is a node as Make plans it.
type machine struct {
	id      string
	host    string // empty for a single node without an address
	port    int    // of the cluster
	apiPort int
}

func (m machine) address() string {
	if m.host == "" {
		return ""
	}
	return net.JoinHostPort(m.host, strconv.Itoa(m.port))
}

// machines reads the nodes. Those that share a host get API ports that follow each other.
func (o *Options) machines() ([]machine, error) {
	count := len(o.Nodes)
	switch {
	case o.APIPort < 1 || o.APIPort > 65535-maxNodes:
		return nil, fmt.Errorf("--api-port %d is not between 1 and %d", o.APIPort, 65535-maxNodes)
	case count == 0:
		return []machine{{id: singleNode, apiPort: o.APIPort}}, nil
	case count%2 == 0 || count > maxNodes:
		return nil, fmt.Errorf("--node is given %d times: name 1, 3, 5 or 7 nodes, because a majority of the nodes must confirm each write", count)
	}
	var all []machine
	taken := map[string]string{}
	sharing := map[string]int{}
	for _, text := range o.Nodes {
		m, err := parseMachine(text)
		if err != nil {
			return nil, fmt.Errorf("--node %s: %w", text, err)
		}
		m.apiPort = o.APIPort + sharing[m.host]
		sharing[m.host]++
		if slices.ContainsFunc(all, func(other machine) bool { return other.id == m.id }) {
			return nil, fmt.Errorf("--node %s: the name %s is taken by another node", text, m.id)
		}
		for _, claim := range []string{"the address " + m.address(), "the address " + net.JoinHostPort(m.host, strconv.Itoa(m.apiPort))} {
			if taken[claim] != "" {
				return nil, fmt.Errorf("--node %s: %s is already used by node %s, as its cluster port or its API port (--api-port); choose another port", text, claim, taken[claim])
			}
			taken[claim] = m.id
		}
		if len(all) > 0 && isLoopback(m.host) != isLoopback(all[0].host) {
			return nil, fmt.Errorf("--node %s: node %s at %s cannot share a cluster with node %s at %s. "+
				"Only one of the two is a loopback address, which other machines cannot reach; use addresses that all nodes can reach", text, m.id, m.address(), all[0].id, all[0].address())
		}
		all = append(all, m)
	}
	return all, nil
}

func parseMachine(text string) (m machine, err error) {
	id, address, _ := strings.Cut(text, "=")
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return m, errors.New("write NAME=HOST:PORT, such as a=10.0.0.1:7001")
	}
	if !nodeName.MatchString(id) || id == RecoveryFolder {
		return m, fmt.Errorf("a node name must have 1 to 63 lower-case letters, digits, - or _, must begin with a letter or digit, and cannot be %q", RecoveryFolder)
	}
	m.id = id
	m.port, err = strconv.Atoi(port)
	if err != nil || m.port < 1 || m.port > 65535 {
		return m, errors.New("the port is not a number from 1 to 65535")
	}
	m.host, err = canonicalHost(host)
	return m, err
}

// canonicalHost accepts what a certificate can name and a peer can call.
func canonicalHost(host string) (string, error) {
	ip, err := netip.ParseAddr(host)
	if err == nil && !ip.IsUnspecified() && !ip.IsMulticast() && ip.Zone() == "" {
		return ip.Unmap().String(), nil
	}
	name := strings.ToLower(strings.TrimSuffix(host, "."))
	if len(name) > 253 || !hostName.MatchString(name) {
		return "", fmt.Errorf("%q is neither a host name nor the IP address of a machine", host)
	}
	return name, nil
}

func canonicalHosts(hosts []string) (all []string, err error) {
	if len(hosts) > maxHosts {
		return nil, fmt.Errorf("--host is given more than %d times, which is the limit for one certificate", maxHosts)
	}
	for _, host := range hosts {
		name, err := canonicalHost(host)
		if err != nil {
			return nil, fmt.Errorf("--host: %w; give it without https:// and without a port", err)
		}
		if !slices.Contains(all, name) {
			all = append(all, name)
		}
	}
	return all, nil
}

func isLoopback(host string) bool {
	ip, err := netip.ParseAddr(host)
	return host == "localhost" || err == nil && ip.IsLoopback()
}

// listenAddress is where a node listens for those who call a host. For a name that is every address, because
// Debian resolves a machine's own name to loopback.
func listenAddress(host string, port int) string {
	_, err := netip.ParseAddr(host)
	if err != nil && !isLoopback(host) {
		host = "0.0.0.0"
	}
	return net.JoinHostPort(host, strconv.Itoa(port))
}
