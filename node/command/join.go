package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"coffer/node"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/store/visible"
)

type initCommand struct {
	DataDir string `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Data directory to create."`
	Cluster string `name:"cluster" placeholder:"NAME" help:"Permanent cluster name, which also names the hash chain. Default: coffer.local/<cluster id>."`
}

func (c *initCommand) Run(ctx context.Context, from *sources) error {
	folder, err := setupFolder()
	if err != nil {
		return err
	}
	if folder != nil {
		return c.initWith(ctx, folder, from)
	}
	return c.init(from)
}

func (c *initCommand) init(from *sources) error {
	id, err := node.Init(node.InitFlags{DataDir: c.DataDir, LedgerID: c.Cluster})
	if err != nil {
		return err
	}
	visible.Printf("%s is node %s, the first of cluster %s with the cluster name %s.\n", c.DataDir, id.NodeID, id.ClusterID, id.LedgerID)
	if display.Width(os.Stdout) == 0 { // a person reads the steps, which know the configuration file
		visible.Println("Start it with coffer serve --cluster-addr HOST:PORT.")
	}
	printSteps(os.Stderr, stepsAfterInit(from, c.DataDir))
	return nil
}

type joinCommand struct {
	DataDir   string        `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Data directory to create."`
	Token     string        `env:"COFFER_TOKEN" placeholder:"TOKEN" help:"Token from coffer token create. Other users can see a command line, so prefer the variable or a file."`
	TokenFile string        `name:"token-file" placeholder:"FILE" help:"File that holds the token, - for standard input."`
	Peer      string        `required:"" placeholder:"HOST:PORT" help:"Address of the cluster port of a node that is already in the cluster."`
	Advertise string        `name:"cluster-addr" env:"COFFER_CLUSTER_ADVERTISE,COFFER_CLUSTER_ADDR" required:"" placeholder:"HOST:PORT" help:"Address at which the other nodes will reach this node."`
	NodeID    string        `name:"node-id" placeholder:"ID" help:"Permanent id of this node. Default: a random one."`
	Timeout   time.Duration `default:"30s" help:"How long to wait for the cluster's response."`
}

func (c *joinCommand) Run(ctx context.Context) error {
	secrets, err := keystore.SecretsFrom(os.LookupEnv)
	if err != nil {
		return exit.Usage{Err: err}
	}
	token, err := c.token(os.Stdin)
	if err != nil {
		return exit.Usage{Err: err}
	}
	ctx, cancel := context.WithTimeout(ctx, c.Timeout)
	defer cancel()
	id, err := node.Join(ctx, node.JoinFlags{
		DataDir: c.DataDir, Token: token, Peer: c.Peer, Advertise: c.Advertise, NodeID: c.NodeID, Secrets: secrets,
	})
	if err != nil {
		return err
	}
	visible.Printf("%s is node %s of cluster %s.\nStart it with coffer serve --cluster-addr %s. Then, on a voting node, run coffer cluster promote %s.\n"+
		"If that would make two voting nodes, let one more node join first, and promote both in one command.\n",
		c.DataDir, id.NodeID, id.ClusterID, c.Advertise, id.NodeID)
	return nil
}

// longestToken is far more than any token has, in bytes.
const longestToken = 1 << 12

// token is the token of the flag, the environment or the file.
func (c *joinCommand) token(input io.Reader) (string, error) {
	switch {
	case c.TokenFile == "" && c.Token == "":
		return "", errors.New("the join token is missing: set COFFER_TOKEN, or give --token-file or --token")
	case c.TokenFile == "":
		return c.Token, nil
	case c.TokenFile != "-":
		file, err := os.Open(c.TokenFile)
		if err != nil {
			return "", err
		}
		defer file.Close()
		input = file
	}
	text, err := io.ReadAll(io.LimitReader(input, longestToken))
	if err != nil {
		return "", fmt.Errorf("read token: %w", err)
	}
	return string(text), nil
}
