package command

import (
	"errors"
	"os"
	"time"

	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/pki"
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

type certRenewCommand struct {
	Hosts []string `name:"host" placeholder:"HOST" help:"A further name or address for the API's certificate. Only the recovery folder can sign for one that coffer setup was not given."`
}

func (r *certRenewCommand) Run(c *certCommand) error {
	folder, err := setupFolder()
	if err != nil {
		return err
	}
	issues := folder.IssuesCertificate(os.Getenv("COFFER_TLS_CERT"))
	if !issues && len(r.Hosts) > 0 {
		return exit.Usage{Err: errors.New("--host needs the --config of a folder in which coffer setup has issued the API's certificate")}
	}
	if issues {
		expires, err := folder.RenewCertificate(r.Hosts, time.Now())
		if err != nil {
			return err
		}
		visible.Println("the API's certificate is valid until", expires.UTC().Format(time.RFC3339))
	}
	if issues && !pki.HasCredentials(&datadir.DataDir{Path: c.DataDir}) {
		return nil
	}
	expires, err := pki.Renew(c.DataDir)
	if err == nil {
		sayValid(expires)
	}
	return err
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
