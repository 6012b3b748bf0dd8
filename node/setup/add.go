package setup

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"

	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/listen"
	"coffer/node/variables"
)

// Addition describes further machines, whose folders are made from the configuration of a member.
type Addition struct {
	Dir     string   // gets a folder for each
	Nodes   []string // each as NAME=HOST:PORT
	APIPort int      // 0 for that of the member
	Issuing
	Certificate, Key []byte // as in Options

	Config    *variables.File // of the member, with its paths as they are here
	Folder    *Folder         // of the member; nil if it was set up by hand
	Members   []Node          // at which the machines ask to join
	Authority string          // as in Folder
}

// Added is a machine whose folder is drawn up.
type Added struct {
	Node
	Dir    string
	Secret string // its token
	// files is nil if an earlier run has written the folder.
	files map[string]file
}

// Plan draws up the folders, and writes nothing. It takes a folder that an earlier run has written for the same machine,
// so that the command may be repeated. It also returns what an operator has to know.
func (a *Addition) Plan(ctx context.Context) (all []Added, warnings []string, err error) {
	machines, err := a.machines()
	if err == nil {
		a.Hosts, err = canonicalHosts(a.Hosts)
	}
	if err != nil {
		return nil, nil, exit.Usage{Err: err}
	}
	if a.Folder == nil {
		a.Folder = &Folder{ID: a.Authority, dir: filepath.Dir(a.Config.Path)}
	}
	for _, m := range machines {
		added := Added{Node: Node{ID: m.id, Address: m.address()}, Dir: filepath.Join(a.Dir, m.id)}
		s := a.Folder.newSite(a.Issuing)
		if checkEmpty(added.Dir) != nil {
			added.Secret, err = a.earlierToken(added)
			s.warnings = append(s.warnings, "the configuration bundle "+added.Dir+" was written by an earlier attempt, and is reused with its ports and certificate unchanged")
		} else {
			added.Secret = rand.Text() + rand.Text()
			added.files = s.files
			err = a.draw(ctx, s, m, added)
		}
		if err != nil {
			return nil, nil, err
		}
		all = append(all, added)
		warnings = append(warnings, s.warnings...)
	}
	slices.Sort(warnings)
	return all, slices.Compact(warnings), nil
}

func (a *Addition) earlierToken(added Added) (string, error) {
	earlier, err := Read(added.Dir)
	if err != nil || !earlier.IsAdded || earlier.Node != added.ID || earlier.Authority != a.Authority || !slices.Contains(earlier.Nodes, added.Node) {
		return "", exit.Refused("%s is not empty, and is not the configuration bundle of node %s at %s: delete it, or give another --out", added.Dir, added.ID, added.Address)
	}
	token, err := earlier.secret(tokenFile)
	return string(token), err
}

// machines reads the nodes. One that shares a host with others gets the next API port, as in Make.
func (a *Addition) machines() (all []machine, err error) {
	if len(a.Nodes) >= maxNodes || a.APIPort < 0 || a.APIPort > 65535-maxNodes {
		return nil, fmt.Errorf("too many nodes or an invalid port: give at most %d nodes, and an --api-port from 1 to %d", maxNodes-1, 65535-maxNodes)
	}
	_, port, _ := net.SplitHostPort(a.Config.Value("COFFER_HTTP_ADDR"))
	membersPort, _ := strconv.Atoi(cmp.Or(port, "4001")) // The member runs with it.
	sharing := map[string]int{}
	for _, text := range a.Nodes {
		m, err := parseMachine(text)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", text, err)
		}
		m.apiPort = cmp.Or(a.APIPort, membersPort+a.neighbours(m)) + sharing[m.host]
		sharing[m.host]++
		switch {
		case slices.ContainsFunc(all, func(other machine) bool { return other.id == m.id || other.address() == m.address() }):
			return nil, fmt.Errorf("%s: this node name or address is given twice; each node needs its own", text)
		case m.apiPort == m.port:
			return nil, fmt.Errorf("%s: %d is the port of the API; give the port for traffic between nodes instead, such as 7001", text, m.port)
		case isLoopback(m.host) != isLoopback(listen.ClientHost(a.Members[0].Address)):
			return nil, fmt.Errorf("%s: the new node %s at %s cannot share a cluster with the existing node %s at %s. "+
				"Only one of the two is a loopback address, which other machines cannot reach; use addresses that all nodes can reach", text, m.id, m.address(), a.Members[0].ID, a.Members[0].Address)
		}
		all = append(all, m)
	}
	return all, nil
}

func (a *Addition) neighbours(m machine) (count int) {
	for _, n := range a.Members {
		if listen.ClientHost(n.Address) == m.host {
			count++
		}
	}
	if count == 1 && slices.ContainsFunc(a.Members, func(n Node) bool { return n.Address == m.address() }) {
		return 0 // It takes the place of the only one.
	}
	return count
}

func (a *Addition) draw(ctx context.Context, s *site, m machine, added Added) error {
	others := slices.DeleteFunc(slices.Clone(a.Members), func(n Node) bool { return n.Address == added.Address || n.ID == added.ID })
	if len(others) == 0 {
		return exit.Refused("the new node %s has the name or the address of an existing node, and the cluster has no other node to join: give the new node a name and an address of its own", m.id)
	}
	plan := Folder{ID: a.Folder.ID, Node: m.id, Host: m.host, Nodes: append(others, added.Node), Authority: a.Authority, IsAdded: true}
	s.addSecretFile("", tokenFile, []byte(added.Secret))
	err := errors.Join(s.addPlan("", plan), a.addCertificate(s, m))
	if err == nil {
		err = a.addEnvironment(s, m)
	}
	if err != nil {
		return err
	}
	return s.wrapSecrets(ctx)
}

// addCertificate issues one if coffer setup has issued the member's. Otherwise the machine gets the operator's own.
func (a *Addition) addCertificate(s *site, m machine) error {
	inUse := a.Config.Value("COFFER_TLS_CERT")
	switch {
	case a.Certificate != nil:
		return s.addGivenCertificate(a.Certificate, a.Key, []machine{m}, []string{""})
	case a.Recovery != "" || a.NewAuthority || a.Folder.hasIssued(inUse):
		root, err := a.Folder.rootFor(a.Issuing)
		if err != nil {
			return err
		}
		return s.addIssuer("", m.id, slices.Concat([]string{m.host}, a.Hosts, a.Folder.sharedHosts(a.Members), localHosts), root)
	case inUse == "":
		return nil
	}
	certificate, err := os.ReadFile(inUse)
	if err != nil {
		return err
	}
	key, err := keystore.StoredSecret(a.Config.Value("COFFER_TLS_KEY"))
	if err == nil {
		err = s.addGivenCertificate(certificate, []byte(key), []machine{m}, []string{""})
	}
	s.files[keyFile] = file{content: []byte(keystore.AsGiven(key) + "\n")}
	s.warnings = append(s.warnings, "the new configuration bundle has a copy of this node's TLS certificate and key; to use other ones, give --tls-cert and --tls-key")
	return err
}

// IsNew reports whether this run has drawn the folder up, and not an earlier one.
func (a *Added) IsNew() bool { return a.files != nil }

// Write writes the folder, whole or not at all, unless an earlier run has.
func (a *Added) Write() error {
	if !a.IsNew() {
		return nil
	}
	below := map[string]file{}
	for name, f := range a.files {
		below[path.Join(a.ID, name)] = f
	}
	_ = os.Remove(a.Dir) // Plan has found it missing or empty.
	return writeAll(filepath.Dir(a.Dir), below)
}

// Remove takes back what Write has written.
func (a *Added) Remove() error {
	if !a.IsNew() {
		return nil
	}
	return os.RemoveAll(a.Dir)
}
