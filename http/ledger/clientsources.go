package ledger

import "embed"

// ClientSources embeds the sources of the Go, TypeScript and Python clients from the folder client. Package
// node/command/clients builds their packages from these files. The TypeScript client is embedded in compiled form.
//
//go:embed client/*.go client/typescript/package.json client/typescript/compiled
//go:embed client/python/coffer_ledger/*.py client/python/coffer_ledger/py.typed
var ClientSources embed.FS
