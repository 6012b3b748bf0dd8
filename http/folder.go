// # What belongs here
//
// Everything between the outside world and the log belongs below this folder. Each API has a folder: ledger, aevion, qash,
// vaultspay, virtuoz and mypayverse. Five more are shared. The folder api has what every request passes through, service has the
// work that several APIs need, admin has the operators' API, console has the web console, and contract has the tests that cover all
// APIs.
//
// An API only translates between its contract and the commands. A rule about money does not belong here but in fsm, where it holds
// for every API. Starting servers and scheduling work belong in node.
package http
