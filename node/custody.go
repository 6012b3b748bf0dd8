package node

import (
	"errors"
	"fmt"
	"strings"

	"coffer/fsm/custody/address"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/settings"
	"coffer/node/keystore"
)

// checkCustody refuses a service key that can be guessed, and in production account keys from
// which everybody can spend.
func (c *Config) checkCustody() error {
	const serviceKey = "VIRTUOZ_SERVICE_KEY"
	keys, err := c.Secrets.Named(serviceKey)
	for key := range strings.SplitSeq(string(keys), ",") {
		if keys != "" && len(strings.TrimSpace(key)) < keystore.ShortestSecret {
			err = fmt.Errorf("%s has a key that is shorter than %d characters", serviceKey, keystore.ShortestSecret)
		}
	}
	for _, n := range asset.Networks {
		if c.Mode == settings.Production && address.IsTestKey(c.Environment[n.Key.Name]) {
			err = errors.Join(err, fmt.Errorf("%s is a published test key, from which anyone can spend: use a key of your own in production", n.Key.Name))
		}
	}
	return err
}
