// Package service has no code. Each folder below it does one job outside the state machine for the APIs, the console and the
// leader's tasks: bank files, card and token rails, sanctions screening, accountants' reports, mail, single sign-on, and smaller
// helpers such as the spelling of names.
//
// A service may read the state, call other systems and submit commands. It does not decide how the state changes, which belongs in
// fsm. It also imports no API, so a request's or a response's shape belongs in that API's folder. What every request needs belongs
// in http/api.
package service
