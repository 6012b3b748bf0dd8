// Package eth has the encodings of Ethereum that the rail needs: hexadecimal values in JSON, RLP,
// and single calls of JSON-RPC over HTTP. Its tests compare each with go-ethereum, which the
// program does not link.
package eth
