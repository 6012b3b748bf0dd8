// # What belongs here
//
// Everything about running and operating one process belongs below this folder: its configuration, data directory, keys, backups,
// repairs and alarms, the leader's scheduled tasks, and the command line. This package only wires those parts, so new work gets a
// folder of its own. The command line is in node/command, and the programs behind make are in node/tools.
//
// A rule about money belongs in fsm, and a route in http. No part of a node knows a single API's routes.
package node
