// # What belongs here
//
// Every rule that decides whether and how the state changes belongs below this folder, because all nodes must reach the
// same result. This package is the state machine itself. Each folder below it is a domain, which has the tables, commands
// and invariants of one subject, and fsm/modules lists them all. The domains that serve only one payment API are in
// fsm/product/<api>. All others are shared.
//
// Code that needs the clock, randomness, a file or the network does not belong here, and neither does the shape of an HTTP request.
// Such code belongs in http or node, which do the outside work first and then submit its result as a command.
package fsm
