// Package keystore reads, checks and keeps the secrets of a node: salts, data keys and signing keys.
package keystore
