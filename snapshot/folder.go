// # What belongs here
//
// Code that writes, reads or installs a copy of the whole state belongs in this folder. The folder audit has the other
// kind of copy: the files that an auditor verifies without a node.
//
// When a backup is made, and where it goes, is decided in node/backup and node/offsite. The command that restores one is in
// node/offline.
package snapshot
