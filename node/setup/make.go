package setup

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"maps"
	"net"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"coffer/cluster"
	"coffer/fsm/settings"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/keyring"
	"coffer/node/keystore"
	"coffer/node/pki"
	"coffer/node/variables"
)

// Made describes what Make has written.
type Made struct {
	Nodes    []string // the founder first
	URL      string   // of the founder's API
	Warnings []string
}

// Make writes the folders of a new installation and prepares its offsite store. A mistake in the options is an
// exit.Usage. It refuses a directory that is not empty. After any failure it can be run again.
func Make(ctx context.Context, o Options) (Made, error) {
	machines, err := o.machines()
	if err == nil {
		o.Hosts, err = canonicalHosts(o.Hosts)
	}
	if err != nil {
		return Made{}, exit.Usage{Err: err}
	}
	err = checkEmpty(o.Dir)
	if err != nil {
		return Made{}, err
	}
	s := &site{Options: o, machines: machines, files: map[string]file{}, now: time.Now()}
	for _, step := range []func(context.Context) error{s.addSecrets, s.addCertificates, s.addPlans, s.wrapSecrets, s.prepareStore} {
		err = step(ctx)
		if err != nil {
			return Made{}, err
		}
	}
	first := machines[0]
	made := Made{URL: "https://" + net.JoinHostPort(cmp.Or(s.hostOf(first), "localhost"), strconv.Itoa(first.apiPort)), Warnings: s.warnings}
	for _, m := range machines {
		made.Nodes = append(made.Nodes, m.id)
	}
	return made, writeAll(o.Dir, s.files)
}

// site is an installation whose files are being drawn up in memory.
type site struct {
	Options
	machines []machine
	secrets  []secret
	files    map[string]file // by their paths below Dir, with slashes
	warnings []string
	now      time.Time
}

type file struct {
	content  []byte
	isSecret bool // the key service wraps it
	isPublic bool // everybody who reaches its folder may read it
}

func (s *site) addSecretFile(folder, name string, content []byte) {
	s.files[path.Join(folder, name)] = file{content: []byte(strings.TrimSuffix(string(content), "\n") + "\n"), isSecret: true}
}

// folders lists those of the machines, and then the one for recovery.
func (s *site) folders() (names []string) {
	for _, m := range s.machines {
		names = append(names, m.id)
	}
	return append(names, RecoveryFolder)
}

// hostOf is the name under which clients reach a machine. It is empty if only the machine itself can.
func (s *site) hostOf(m machine) string {
	return cmp.Or(m.host, cmp.Or(s.Hosts...))
}

// addPlans writes setup.json and the configuration of each folder, and what founding and joining need.
func (s *site) addPlans(context.Context) error {
	plan := Folder{ID: datadir.RandomHex(16), Settings: map[string]string{settings.Surfaces.Name: strings.Join(s.Surfaces, ","), settings.StaffTasks.Name: "1"}}
	for _, m := range s.machines {
		plan.Nodes = append(plan.Nodes, Node{ID: m.id, Address: m.address()})
	}
	if len(s.Nodes) > 0 {
		err := s.addCluster(&plan)
		if err != nil {
			return err
		}
	}
	for _, m := range append(slices.Clone(s.machines), machine{apiPort: s.APIPort}) {
		plan.Node = m.id
		plan.Host = s.hostOf(m)
		folder := cmp.Or(m.id, RecoveryFolder)
		err := s.addPlan(folder, plan)
		if err != nil {
			return err
		}
		s.files[path.Join(folder, EnvironmentFile)] = file{content: s.environment(m)}
	}
	return nil
}

func (s *site) addPlan(folder string, plan Folder) error {
	text, err := json.MarshalIndent(plan, "", "  ")
	if err != nil {
		return fmt.Errorf("encode %s: %w", variables.SetupFile, err)
	}
	s.files[path.Join(folder, variables.SetupFile)] = file{content: append(text, '\n')}
	return nil
}

// addCluster gives the founder the key of the cluster's authority, and each other node a token for its name.
func (s *site) addCluster(plan *Folder) error {
	key, err := cluster.NewKey()
	if err != nil {
		return err
	}
	encoded, err := cluster.EncodeKey(key)
	if err != nil {
		return err
	}
	s.addSecretFile(plan.Nodes[0].ID, clusterKeyFile, encoded)
	plan.Authority, err = pki.KeyFingerprint(key.Public())
	if err != nil {
		return err
	}
	salt, _, err := keystore.ParseSalts(keystore.Secret(s.valueOf(saltVariable)))
	if err != nil {
		return err
	}
	keys := keyring.Keyring{Salt: salt}
	for i := 1; i < len(plan.Nodes); i++ {
		token := []byte(rand.Text() + rand.Text())
		plan.Nodes[i].Token = keys.TokenHash(token)
		s.addSecretFile(plan.Nodes[i].ID, tokenFile, token)
	}
	return nil
}

// wrapSecrets has each distinct secret wrapped once, so that the same file is equal in all folders.
func (s *site) wrapSecrets(ctx context.Context) error {
	if s.KeyService == nil {
		return nil
	}
	lines := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(s.files)) {
		if !s.files[name].isSecret {
			continue
		}
		plain := strings.TrimSuffix(string(s.files[name].content), "\n")
		if lines[plain] == "" {
			line, err := s.KeyService.Wrap(ctx, []byte(plain))
			if err != nil {
				return err
			}
			lines[plain] = line
		}
		s.files[name] = file{content: []byte(lines[plain] + "\n")}
	}
	if s.KeyService.Authorities == nil {
		return nil
	}
	for _, folder := range s.folders() {
		s.files[path.Join(folder, keyServiceAuthorityFile)] = file{content: s.KeyService.Authorities, isPublic: true}
	}
	return nil
}
