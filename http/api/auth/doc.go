// Package auth turns credentials of a request into an fsm.Actor: bearer tokens
// and service keys. They are read without a look at state; whether a session still
// holds is checked in the view or the command that serves the request. A Door proves
// people by their passwords.
package auth
