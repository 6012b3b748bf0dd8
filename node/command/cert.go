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

func (certRenewCommand) Help() string {
	return `A machine can renew the API's certificate only for the host names that it already has. For a new address, a further
--host or a new private key, add --recovery. That replaces api.key, api.crt and issuer.key, so run the command again if
it is interrupted. Otherwise an interruption does no harm.

If the recovery folder is lost, use --new-authority. The machine then gets a ca.pem of its own, limited to its names,
which clients must also trust until you renew with --recovery.

After a site failover, the node has the key of ca.pem, with which a thief could pose as any server to your staff. Run
this command there with --recovery and the copy from the safe. It removes the key from the node once it has seen that
copy.

A running node loads changed certificate files within seconds, or at once on SIGHUP. It keeps the old certificate if the
new one is incomplete, has expired, is not for servers, lacks its issuer, has only other names or comes from another
installation. It waits with one that is not valid yet. The node's log and coffer status say why. A node that is starting
accepts any certificate that fits its key.

The alarm expiring is raised 30 days before a certificate or its issuer expires. For an API certificate that is valid
for less than 120 days, it is raised when a quarter of that time is left. So a tool that renews it when a third is left
causes no alarm. An OpenPGP key is watched only while a bank connection that uses it is running. A node logs an error
instead of the alarm if it is a non-voting node, or if no node leads. The metric coffer_cert_expiry_seconds shows the time
that is left for both certificates.`
}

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

func (certAuthorityCommand) Help() string {
	return `The nodes authenticate each other with certificates from this CA. Whoever has its key, secrets/ca.key in the data
directory, can add nodes and pose as any member. A node receives the key when it becomes a voting node, and keeps it if
it is demoted. A node that has never voted lacks the key, and the others renew its certificate 60 days before it expires.

If the key may be in the wrong hands, remove the affected node and replace the CA. The cluster keeps working meanwhile.
On one node, write a new CA to the file next:

  coffer cert authority new next

Copy that file to every node by a channel that you trust. Run each of the following three commands on every node. Before
the next command, wait until all nodes have logged "new credentials are in use".

  coffer cert authority trust next
  coffer cert authority use next
  coffer cert authority drop

If a node was down meanwhile, run all three on it before you start it. Finally run shred -u next on every node. Join
tokens from before the change no longer work.`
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
