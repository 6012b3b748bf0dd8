// # What belongs here
//
// Every subcommand of coffer belongs in this package, with its flags and its help. The folders below it have the code that only the
// command line uses, such as operator, which calls a running node and prints its responses.
//
// Work that a running node does for a subcommand belongs in http/admin. Work on the files of a stopped node belongs in node/offline.
package command
