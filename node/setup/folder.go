package setup

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/variables"
	"coffer/store"
)

// The names of the files and folders that Make writes, beside those of the secrets.
const (
	RecoveryFolder  = "recovery"
	AuthorityFile   = "ca.pem"
	EnvironmentFile = "environment"

	certificateFile = "api.crt"
	keyFile         = "api.key"
	issuerKeyFile   = "issuer.key"  // signs the next api.crt
	clusterKeyFile  = "cluster.key" // of the cluster's authority; only the founder has it
	tokenFile       = "token"       // only the other machines have one
	foundedFile     = "founded"     // coffer init adds it

	// home is where the packaged service looks for a folder.
	home = "/etc/coffer"
)

// Folder is what setup.json says of the folder in which it lies. It holds no secret.
type Folder struct {
	ID    string `json:"setup"`          // the same in all folders of one run
	Node  string `json:"node,omitempty"` // empty for the recovery folder
	Host  string `json:"host,omitempty"` // under which clients reach this node, if that is known
	Nodes []Node `json:"nodes"`          // the founder first
	// Authority is the fingerprint of the key of the cluster's authority. It is empty for a single node.
	Authority string `json:"authority,omitempty"`
	// Settings are stored once, when the cluster is founded. In the configuration they would undo an operator's change at each start.
	Settings map[string]string `json:"settings,omitempty"`
	// IsAdded marks a folder of coffer cluster add. Its Nodes are the members of that time, and none of them founds.
	IsAdded bool `json:"added,omitempty"`

	dir string
}

// Node is one machine of a setup.
type Node struct {
	ID      string `json:"id"`
	Address string `json:"address,omitempty"`   // of its cluster port; empty for a single node
	Token   string `json:"tokenHash,omitempty"` // empty for the founder
}

// Read reads the folder that COFFER_SETUP_DIR names. It returns nil if dir is empty.
func Read(dir string) (*Folder, error) {
	if dir == "" {
		return nil, nil //nolint:nilnil // Most configurations have no folder.
	}
	f := &Folder{dir: dir}
	text, err := os.ReadFile(f.path(variables.SetupFile))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("%s: %w; copy the whole configuration bundle, not only the file named %s", variables.SetupVariable, err, EnvironmentFile)
	case errors.Is(err, fs.ErrPermission):
		return nil, fmt.Errorf("%s: %w; make the user who runs the node the owner of the configuration bundle's files", variables.SetupVariable, err)
	case err != nil:
		return nil, fmt.Errorf("%s: %w", variables.SetupVariable, err)
	}
	err = json.Unmarshal(text, f)
	if err != nil || f.ID == "" || len(f.Nodes) == 0 || f.Node != "" && !f.names(f.Node) {
		return nil, fmt.Errorf("%s is damaged: copy the configuration bundle to this machine again", f.path(variables.SetupFile))
	}
	return f, nil
}

func (f *Folder) path(name string) string { return filepath.Join(f.dir, name) }

// IsRecovery reports whether this is the folder for the safe, which belongs to no machine.
func (f *Folder) IsRecovery() bool { return f.Node == "" }

func (f *Folder) isFounder() bool { return f.Node == f.Nodes[0].ID }

func (f *Folder) names(id string) bool {
	return slices.ContainsFunc(f.Nodes, func(n Node) bool { return n.ID == id })
}

// secret reads a file of the folder, and has the key service unwrap it if it is wrapped.
func (f *Folder) secret(name string) ([]byte, error) {
	text, err := keystore.StoredSecret(f.path(name))
	if err == nil && text == "" {
		return nil, exit.Refused("%s is missing: copy the whole configuration bundle to this machine again", f.path(name))
	}
	return []byte(text), err
}

// Planned returns the nodes that a node names when it founds its cluster. There are none unless it is this folder's founder.
func (f *Folder) Planned(nodeID string) (others []fsm.Admission) {
	if f == nil || f.IsAdded || nodeID != f.Nodes[0].ID {
		return nil
	}
	for _, n := range f.Nodes[1:] {
		others = append(others, fsm.Admission{Node: n.ID, Address: n.Address, Token: store.ID(n.Token)})
	}
	return others
}

// FirstSettings returns the settings with which a cluster is founded, in the order of their declaration.
func (f *Folder) FirstSettings() (changes []settings.Change) {
	if f == nil {
		return nil
	}
	for _, s := range settings.All() {
		text, isSet := f.Settings[s.Name]
		if isSet {
			changes = append(changes, settings.Change{Name: s.Name, Text: text})
		}
	}
	return changes
}
