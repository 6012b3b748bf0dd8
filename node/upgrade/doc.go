// Package upgrade converts the state of release 8e3049b into one of state-machine
// version 2, which every release after b52b99c opens. `coffer upgrade` and the
// commands that read backups both do it with Convert.
//
// The two releases use the same numbers for different members of many rows, so the old
// file is read with frozen copies of its types (rows.go), table by table (tables.go).
// Rows enter the new file through the tables of the domains, which build their indexes.
//
// Ids stay. Personal data is encrypted under a new key for each user. Two journals are
// evidence whose hashes others may hold, and keep their bytes: the chain, with its memos
// in clear, and the record of operators, with its reasons and the settings in it.
package upgrade
