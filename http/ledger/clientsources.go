package ledger

import "embed"

// ClientSources has the three clients below the folder client, from which package node/command/clients makes their packages.
// The one for TypeScript is compiled already.
//
//go:embed client/*.go client/typescript/package.json client/typescript/compiled
//go:embed client/python/coffer_ledger/*.py client/python/coffer_ledger/py.typed
var ClientSources embed.FS
