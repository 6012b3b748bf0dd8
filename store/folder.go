// # What belongs here
//
// Everything about keeping rows and files safely on one machine belongs in this folder, whatever those rows mean: tables, indexes,
// the encoding of rows, sorted runs, archive files, and the detection of damage.
//
// A table's declaration and its rows' types do not. They belong to the domain in fsm that owns them. Raft's log belongs to cluster,
// and a copy of the whole state to snapshot.
package store
