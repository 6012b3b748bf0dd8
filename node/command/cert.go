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
	DataDir string `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Data directory of the node, which may be running."`
}

type certCommand struct {
	member
	Renew     certRenewCommand     `cmd:"" help:"Renew the key and certificate that a node uses towards other nodes. If --config names a configuration from coffer setup, also renew the API's certificate. A running node loads them without a restart."`
	Authority certAuthorityCommand `cmd:"" help:"Replace the certificate authority (CA) that signs the certificates of all nodes."`
}

// issuingFlags say who certifies the API of a machine under names that are new.
type issuingFlags struct {
	Hosts        []string `name:"host" placeholder:"HOST" help:"An additional host name or IP address for the API's certificate."`
	Recovery     string   `xor:"root" placeholder:"DIR" help:"The recovery folder that coffer setup wrote. Its certificate authority signs a new certificate for the API, for any host name. The folder is not changed."`
	NewAuthority bool     `name:"new-authority" xor:"root" help:"Create a new certificate authority for this machine's API, if you do not have the recovery folder. Clients must then also trust its ca.pem."`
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
		visible.Println("the certificate of the cluster port needs no action: the other nodes renew it")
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
			visible.Eprintf("warning: if the node has moved to %s, run this again with --recovery DIR, because its configuration bundle can sign certificates only for its old host names\n", configuredHost()[0])
			expires, err = folder.RenewCertificate(r.Hosts, time.Now())
		}
	case isAnew || len(r.Hosts) > 0:
		return false, exit.Usage{Err: errors.New("--host, --recovery and --new-authority work only for an API certificate that coffer setup has issued: give the node's configuration file with --config")}
	default:
		visible.Eprintln("The API's certificate is not renewed. To renew one from coffer setup, add --config FILE, and also --recovery DIR if the configuration bundle has no issuer.key.")
		return false, nil
	}
	if err != nil {
		return false, err
	}
	visible.Println("the API's certificate is valid until", expires.UTC().Format(time.RFC3339))
	if r.NewAuthority {
		visible.Println("configure your clients to trust", filepath.Join(filepath.Dir(inUse), setup.AuthorityFile))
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
	visible.Printf("%s holds a new certificate authority and its key. Keep the file secret: whoever has it can add nodes.\n", a.File)
	return nil
}

type authorityTrustCommand struct{ authorityFile }

func (a *authorityTrustCommand) Run(c *certCommand) error {
	return pki.TrustAuthority(c.DataDir, a.File)
}

type authorityUseCommand struct {
	authorityFile
	KeepKey bool `help:"Also store the CA's private key on this node, although the node had none. Use this if no other node has the key any more."`
}

func (a *authorityUseCommand) Run(c *certCommand) error {
	expires, err := pki.UseAuthority(c.DataDir, a.File, a.KeepKey)
	if err == nil {
		sayValid(expires)
	}
	return err
}

type authorityDropCommand struct {
	New bool `help:"Cancel the change and stop trusting the new CA. This fails if the node already uses the new CA."`
}

func (a *authorityDropCommand) Run(c *certCommand) error {
	if a.New {
		return pki.KeepAuthority(c.DataDir)
	}
	return pki.DropAuthority(c.DataDir)
}

func sayValid(expires time.Time) { visible.Println("valid until", expires.UTC().Format(time.RFC3339)) }
