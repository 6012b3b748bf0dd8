// # What belongs here
//
// Everything about keeping rows and files safely on one machine belongs in this folder, whatever those rows mean: tables, indexes,
// the encoding of rows, sorted runs, archive files, and the detection of damage.
//
// The declaration of a table and its row types do not belong here, but to the domain in fsm that owns them. The Raft log
// belongs to cluster, and copies of the whole state belong to snapshot.
package store
