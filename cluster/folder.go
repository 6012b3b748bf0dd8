// # What belongs here
//
// Everything that makes several nodes agree on one log belongs in this folder: elections, the log file, the connections between
// nodes, the forwarding of requests, and the mechanics of changing the members.
//
// Nothing here knows what an entry means. Commands belong in fsm. Which node may join, and what an operator is told about it, is
// decided in node/membership.
package cluster
