package setup

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"coffer/node/transit"
	"coffer/node/variables"
)

// environment returns the configuration file of a machine's folder. A machine without an id stands for the recovery folder.
func (s *site) environment(m machine) []byte {
	var e entries
	if m.id == "" {
		e.comment("The recovery folder: the configuration for restoring the installation if all nodes are lost. Keep one copy in a safe, and one at the other site.",
			"Whenever you change the nodes' configuration or replace a secret, make the same change here.")
	} else {
		e.comment("The configuration of node " + m.id + ". After a change, run: coffer config check --config THIS-FILE")
	}
	e.comment("In this file, " + home + " stands for the directory that contains this file.")
	e.set(variables.SetupVariable, home)
	e.set("COFFER_DATA_DIR", "/var/lib/coffer")
	e.set("COFFER_LEDGER_ID", s.Cluster)

	e.comment("The API and the console.")
	e.set("COFFER_HTTP_ADDR", s.apiAddress(m))
	e.set("COFFER_TLS_CERT", home+"/"+certificateFile)
	e.set("COFFER_TLS_KEY", home+"/"+keyFile)
	if m.host != "" {
		e.setCluster(m)
	}

	e.comment("Backups go to the offsite store, or to a directory on another disk.")
	e.set("COFFER_OFFSITE", s.OffsiteURL)
	if s.OffsiteURL == "" {
		e.set("COFFER_BACKUP_DIR", "/var/backups/coffer")
	}

	e.comment("The secrets are the same in all configuration bundles. Backups do not contain them, so keep a safe copy.")
	for _, one := range s.secretsOf(cmp.Or(m.id, RecoveryFolder)) {
		e.set(one.variable+"_FILE", home+"/"+one.file)
	}
	s.addKeyService(&e)
	return []byte(strings.TrimPrefix(e.text, "\n"))
}

func (e *entries) setCluster(m machine) {
	e.comment("The address on which this node listens for the other nodes.")
	e.set("COFFER_CLUSTER_ADDR", listenAddress(m.host, m.port))
	if listenAddress(m.host, m.port) != m.address() {
		e.set("COFFER_CLUSTER_ADVERTISE", m.address())
	}
}

func (s *site) apiAddress(m machine) string {
	switch {
	case m.host != "":
		return listenAddress(m.host, m.apiPort)
	case m.id == "" && len(s.Nodes) > 0 && !isLoopback(s.machines[0].host), len(s.Hosts) > 0:
		return listenAddress("", m.apiPort)
	}
	return listenAddress("127.0.0.1", m.apiPort)
}

func (s *site) addKeyService(e *entries) {
	if s.KeyService == nil {
		return
	}
	e.comment("The key service decrypts the secrets. Its token is not in any configuration bundle: add " + transit.TokenVariable + "_FILE on each machine.")
	e.set(transit.URLVariable, s.KeyService.URL)
	if s.KeyService.Authorities != nil {
		e.set(transit.CAVariable, home+"/"+keyServiceAuthorityFile)
	}
}

// entries is the text of a configuration file.
type entries struct{ text string }

func (e *entries) comment(lines ...string) {
	e.text += "\n# " + strings.Join(lines, "\n# ") + "\n"
}

var (
	plainValue = regexp.MustCompile(`^[\w@%+:,./\[\]-]+$`)
	escaper    = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "$", `\$`, "`", "\\`")
)

// set adds an entry that Coffer, systemd and a shell read alike. It leaves an empty value out.
func (e *entries) set(name, value string) {
	switch {
	case value == "":
	case plainValue.MatchString(value):
		e.text += fmt.Sprintf("%s=%s\n", name, value)
	default:
		e.text += fmt.Sprintf("%s=\"%s\"\n", name, escaper.Replace(value))
	}
}
