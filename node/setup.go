package node

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strings"

	"coffer/fsm"
	"coffer/fsm/settings"
	coffer "coffer/http"
	"coffer/node/listen"
	"coffer/node/setup"
)

// prepareDir applies the folder that coffer setup wrote, if the node has one. It checks the data directory against the
// folder, or fills an empty directory by joining the cluster.
func (c *Config) prepareDir(ctx context.Context, logger *slog.Logger) error {
	if c.Setup == nil {
		return nil
	}
	return c.Setup.Prepare(ctx, setup.Start{DataDir: c.DataDir, Listen: c.Cluster, Advertise: cmp.Or(c.Advertise, c.Cluster), Secrets: c.Secrets, Logger: logger})
}

// clientHost returns the host name or address under which clients reach this node directly. That is normally the listening
// address. If the configuration gives the node a public name or the outer address of a NAT, and the certificate is valid for
// it, clientHost returns that instead.
func (c *Config) clientHost(certificate *tls.Certificate) string {
	public := listen.ClientHost(c.Advertise)
	if public == "" && c.Setup != nil && net.ParseIP(c.Setup.Host) == nil {
		public = c.Setup.Host
	}
	if public != "" && certificate.Leaf.VerifyHostname(public) == nil {
		return public
	}
	return listen.ClientHost(c.HTTPAddr, c.Advertise, c.Cluster)
}

// ownHost returns the host name to use in links to a node that listens on all addresses.
func (c *Config) ownHost() string {
	if c.Setup == nil || c.Setup.Host == "" {
		return "localhost"
	}
	return c.Setup.Host
}

// applyFirstSettings stores the settings chosen in coffer setup. It does so before the cluster is founded, so that no
// request can reach an API other than the chosen ones.
func (n *Node) applyFirstSettings(ctx context.Context) error {
	changes := n.config.Setup.FirstSettings()
	if len(changes) == 0 || n.environment.applied.Load() > 0 {
		return nil
	}
	err := n.catchUp(ctx, fsm.Linearizable)
	if err != nil || n.isFounded() {
		return err
	}
	_, err = settings.UpdateSettings.Submit(n.self(ctx), n, settings.Update{By: "coffer setup", Changes: changes})
	if err != nil {
		return fmt.Errorf("apply the settings of coffer setup: %w", err)
	}
	return nil
}

// CheckSurfaces returns the API names in the canonical form of COFFER_SURFACES. It returns an error if a name is unknown or
// the list is empty.
func CheckSurfaces(names []string) ([]string, error) {
	text, err := coffer.Canonical(settings.Surfaces.Setting, strings.ToLower(strings.Join(names, ",")))
	if err != nil {
		return nil, fmt.Errorf("--surfaces: %w", err)
	}
	names = settings.Surfaces.Parse(text)
	if len(names) == 0 {
		return nil, errors.New("--surfaces names no API: give at least one, such as ledger")
	}
	return names, nil
}
