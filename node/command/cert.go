package command

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"time"

	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/listen"
	"coffer/node/pki"
	"coffer/node/setup"
	"coffer/store/visible"
)

// member names the directory of a node, which may be running.
type member struct {
	DataDir string `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Directory of the node, which may be running."`
}

type certCommand struct {
	member
	Renew     certRenewCommand     `cmd:"" help:"Give a node a new key and certificate for its peers. With the --config of a folder of coffer setup, also renew the API's certificate. A running node loads them without a restart."`
	Authority certAuthorityCommand `cmd:"" help:"Replace the certificate authority (CA) that signs the certificates of all nodes."`
}

// issuingFlags say who certifies the API of a machine under names that are new.
type issuingFlags struct {
	Hosts        []string `name:"host" placeholder:"HOST" help:"A further name or address for the API's certificate."`
	Recovery     string   `xor:"root" placeholder:"DIR" help:"The recovery folder of coffer setup, which is only read. It certifies a new key for the API, under any name."`
	NewAuthority bool     `name:"new-authority" xor:"root" help:"Do without the recovery folder: the machine gets a ca.pem of its own, which clients must then trust too."`
}

func (f *issuingFlags) issuing() setup.Issuing {
	return setup.Issuing{Recovery: f.Recovery, NewAuthority: f.NewAuthority, Hosts: f.Hosts, Wrap: wrapSecret}
}

type certRenewCommand struct{ issuingFlags }

func (r *certRenewCommand) Run(ctx context.Context, c *certCommand) error {
	isRenewed, err := r.renewAPI(ctx, c.DataDir)
	dir := &datadir.DataDir{Path: c.DataDir}
	switch {
	case err != nil, isRenewed && !pki.HasCredentials(dir):
		return err
	case isRenewed && !dir.Has(pki.SecretFile(pki.AuthorityKeyFile)):
		visible.Println("the other nodes renew the certificate of its cluster port")
		return nil
	}
	expires, err := pki.Renew(c.DataDir)
	if err == nil {
		sayValid(expires)
	}
	return err
}

// renewAPI renews the API's certificate if it is a folder's, and otherwise says that it has not.
func (r *certRenewCommand) renewAPI(ctx context.Context, dataDir string) (isRenewed bool, err error) {
	folder, err := setupFolder()
	if err != nil {
		return false, err
	}
	inUse := os.Getenv("COFFER_TLS_CERT")
	isAnew := r.Recovery != "" || r.NewAuthority
	issuing := r.issuing()
	issuing.Hosts = append(configuredHost(), r.Hosts...)
	var expires time.Time
	switch {
	case isAnew && folder.HoldsCertificate(inUse):
		id, _ := datadir.ReadIdentity(dataDir) // The name is only a label, and the node may not have joined yet.
		expires, err = folder.Reissue(ctx, cmp.Or(id.NodeID, folder.Node, "new"), issuing)
	case folder.IssuesCertificate(inUse):
		expires, err = folder.RenewCertificate(issuing.Hosts, time.Now())
		if errors.Is(err, setup.ErrNotCovered) && len(configuredHost()) > 0 { // Clients may use another name, which must not expire.
			visible.Eprintf("warning: if the node has moved to %s, add --recovery DIR, since this folder signs only for its old names\n", configuredHost()[0])
			expires, err = folder.RenewCertificate(r.Hosts, time.Now())
		}
	case isAnew || len(r.Hosts) > 0:
		return false, exit.Usage{Err: errors.New("--host, --recovery and --new-authority need the --config of a folder in which coffer setup has issued the API's certificate")}
	default:
		visible.Eprintln("The API's certificate is not renewed. If it is from coffer setup, that takes --config, and --recovery DIR for a folder without issuer.key.")
		return false, nil
	}
	if err != nil {
		return false, err
	}
	visible.Println("the API's certificate is valid until", expires.UTC().Format(time.RFC3339))
	if r.NewAuthority {
		visible.Println("let clients trust", filepath.Join(filepath.Dir(inUse), setup.AuthorityFile))
	}
	return true, nil
}

// configuredHost returns the host under which the configuration lets clients reach the node, if it names one.
func configuredHost() []string {
	return strings.Fields(listen.ClientHost(os.Getenv("COFFER_HTTP_ADDR"), os.Getenv("COFFER_CLUSTER_ADVERTISE"), os.Getenv("COFFER_CLUSTER_ADDR")))
}

type certAuthorityCommand struct {
	New   authorityNewCommand   `cmd:"" help:"Step 1: write a new CA to a file, which you copy to every node."`
	Trust authorityTrustCommand `cmd:"" help:"Step 2, on every node: trust the new CA as well as the old one."`
	Use   authorityUseCommand   `cmd:"" help:"Step 3, on every node: sign with the new CA, and get a certificate from it."`
	Drop  authorityDropCommand  `cmd:"" help:"Step 4, on every node: stop trusting the old CA."`
}

// authorityFile is what one node has made and every node gets.
type authorityFile struct {
	File string `arg:"" type:"path" help:"File of the new CA."`
}

type authorityNewCommand struct{ authorityFile }

func (a *authorityNewCommand) Run(c *certCommand) error {
	if err := pki.MakeAuthority(c.DataDir, a.File); err != nil {
		return err
	}
	visible.Printf("%s holds a new authority and its key: whoever has it can add nodes.\n", a.File)
	return nil
}

type authorityTrustCommand struct{ authorityFile }

func (a *authorityTrustCommand) Run(c *certCommand) error {
	return pki.TrustAuthority(c.DataDir, a.File)
}

type authorityUseCommand struct {
	authorityFile
	KeepKey bool `help:"Store the CA's key on a node that had none, if no other node has it any more."`
}

func (a *authorityUseCommand) Run(c *certCommand) error {
	expires, err := pki.UseAuthority(c.DataDir, a.File, a.KeepKey)
	if err == nil {
		sayValid(expires)
	}
	return err
}

type authorityDropCommand struct {
	New bool `help:"Cancel the change and stop trusting the new CA. This fails once the node uses it."`
}

func (a *authorityDropCommand) Run(c *certCommand) error {
	if a.New {
		return pki.KeepAuthority(c.DataDir)
	}
	return pki.DropAuthority(c.DataDir)
}

func sayValid(expires time.Time) { visible.Println("valid until", expires.UTC().Format(time.RFC3339)) }
