package setup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"coffer/node/exit"
	"coffer/node/listen"
	"coffer/node/transit"
	"coffer/node/variables"
)

// ofOneMachine are the variables that a further machine does not inherit.
var ofOneMachine = []string{
	variables.SetupVariable, "COFFER_HTTP_ADDR", "AEVION_LISTEN", "PORT", "COFFER_TLS_CERT", "COFFER_TLS_KEY",
	"COFFER_CLUSTER_ADDR", "COFFER_CLUSTER_ADVERTISE", "COFFER_CLUSTER_PEERS", "COFFER_TOKEN",
}

// addEnvironment gives a machine the member's configuration, and copies of the files that lie beside it.
func (a *Addition) addEnvironment(s *site, m machine) error {
	var e entries
	e.comment("The configuration of node " + m.id + ". After a change, run: coffer config check --config THIS-FILE")
	e.comment("In this file, " + home + " stands for the directory that contains this file.")
	e.set(variables.SetupVariable, home)
	e.setCluster(m)
	e.comment("The API and the console.")
	if _, hasTLS := s.files[certificateFile]; hasTLS {
		e.set("COFFER_HTTP_ADDR", listenAddress(m.host, m.apiPort))
		e.set("COFFER_TLS_CERT", home+"/"+certificateFile)
		e.set("COFFER_TLS_KEY", home+"/"+keyFile)
	} else {
		e.set("COFFER_HTTP_ADDR", a.movedTo(m, cmp.Or(a.Config.Value("COFFER_HTTP_ADDR"), "127.0.0.1:0"), m.apiPort))
	}
	e.comment("The remaining settings were copied from the node that wrote this configuration bundle.")
	for _, entry := range a.Config.Entries {
		err := a.inherit(s, &e, m, entry)
		if err != nil {
			return fmt.Errorf("%s: %w", entry.Name, err)
		}
	}
	s.files[EnvironmentFile] = file{content: []byte(strings.TrimPrefix(e.text, "\n"))}
	return nil
}

// movedTo returns where a machine listens, if the member listens on an address. Loopback and "every address" stay as they are.
func (a *Addition) movedTo(m machine, address string, port int) string {
	host, _, _ := net.SplitHostPort(address)
	if listen.ClientHost(address) == "" || isLoopback(host) && !isLoopback(m.host) {
		return net.JoinHostPort(host, strconv.Itoa(port))
	}
	return listenAddress(m.host, port)
}

func (a *Addition) inherit(s *site, e *entries, m machine, entry variables.Entry) error {
	name := filepath.Base(entry.Value)
	isBeside := isSameFile(filepath.Dir(entry.Value), filepath.Dir(a.Config.Path))
	switch {
	case slices.Contains(ofOneMachine, entry.Name):
	case strings.HasPrefix(entry.Name, transit.TokenVariable):
		s.warnings = append(s.warnings, "the token for the key service is not copied: save a token on each new machine, and give its path in "+transit.TokenVariable+"_FILE")
	case entry.Value == "":
		e.text += entry.Name + "=\n"
	case entry.Name == "COFFER_METRICS_ADDR":
		_, text, _ := net.SplitHostPort(entry.Value)
		port, err := strconv.Atoi(text)
		e.set(entry.Name, a.movedTo(m, entry.Value, port))
		return err
	case strings.HasSuffix(entry.Name, "_FILE") && isBeside:
		content, err := os.ReadFile(entry.Value)
		if _, isTaken := s.files[name]; isTaken {
			name = strings.ToLower(entry.Name)
		}
		s.files[name] = file{content: content}
		e.set(entry.Name, home+"/"+name)
		return err
	case strings.HasSuffix(entry.Name, "_FILE"):
		s.warnings = append(s.warnings, "copy the file "+entry.Value+" to each new machine yourself, because it is not part of the configuration bundle")
		e.set(entry.Name, entry.Value)
	case filepath.IsAbs(entry.Value) && isBeside:
		e.set(entry.Name, home+"/"+name)
	default:
		e.set(entry.Name, entry.Value)
	}
	return nil
}

// OpenPort edits the configuration of a single node, so that its next start takes peers at an address.
// If coffer setup has issued its certificate, clients can then reach it under that host too.
func (a *Addition) OpenPort(ctx context.Context, own Node) error {
	m, err := parseMachine(singleNode + "=" + own.Address)
	if err != nil {
		return exit.Usage{Err: fmt.Errorf("--cluster-addr: %w", err)}
	}
	text, err := os.ReadFile(a.Config.Path)
	if err != nil || a.Config.Value("COFFER_CLUSTER_ADDR") != "" {
		return err
	}
	e := entries{text: strings.TrimSuffix(string(text), "\n") + "\n"}
	e.setCluster(m)
	edited := variables.Parse(a.Config.Path, []byte(e.text))
	if len(edited.Mistakes) > 0 || edited.Value("COFFER_CLUSTER_ADDR") == "" {
		return exit.Refused("the cluster address cannot be added to the configuration file %s: save the file as UTF-8, and try again", a.Config.Path)
	}
	if a.Folder.IssuesCertificate(a.Config.Value("COFFER_TLS_CERT")) {
		err = a.certifyOwnHost(ctx, own.ID, m.host)
		if !isLoopback(m.host) {
			e.text = strings.Replace(e.text, "\nCOFFER_HTTP_ADDR=127.0.0.1:", "\nCOFFER_HTTP_ADDR=0.0.0.0:", 1)
		}
	}
	if err != nil {
		return err
	}
	return rewriteFile(a.Config.Path, e.text)
}

func (a *Addition) certifyOwnHost(ctx context.Context, nodeID, host string) error {
	issuing := a.Issuing
	issuing.Hosts = append([]string{host}, a.Hosts...)
	_, err := a.Folder.RenewCertificate(issuing.Hosts, time.Now())
	if errors.Is(err, ErrNotCovered) {
		_, err = a.Folder.Reissue(ctx, nodeID, issuing)
	}
	return err
}

// rewriteFile writes a longer text over a file, which so keeps its owner, group and mode.
func rewriteFile(path, text string) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return exit.Refused("%v; run this as a user who may edit that file", err)
	}
	_, err = f.WriteString(text)
	return errors.Join(err, f.Sync(), f.Close())
}
