package node

import "coffer/node/keystore"

func (n *Node) newestSalt() string {
	ids := keystore.SaltIDs(n.salts)
	return ids[len(ids)-1]
}
