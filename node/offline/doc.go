// Package offline holds the commands that work on files without a running node: verify, restore,
// recover, compact and upgrade.
package offline
