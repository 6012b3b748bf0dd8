// Package setup writes the folders from which a new installation starts, and is what a node does with its folder.
//
// A run of [Make] writes one folder for each machine and one for recovery. They share the secrets, and each has a
// configuration file, a certificate for the API, and setup.json, which is a [Folder]. No node runs at that time.
//
// The first machine's folder founds the cluster, by [Folder.Found]. At its first start that node names the others
// and the hashes of their tokens, each of them joins by [Folder.Prepare], and the leader promotes them together.
// These are the steps of coffer init, coffer join and coffer cluster promote. An [Addition] writes the folders of
// further machines, which an operator names to the running cluster, and which join in the same way.
//
// Two banks must never run under one name. So a start never founds one, and Found looks for an earlier
// founder in the folder, on the other machines and in the offsite store. A second founder that passes all of
// that is a cluster of its own, which raises voter_missing or offsite_behind.
package setup
