package api

// Trial is how operators try a surface on a running server: who acts, and the critical
// path of each module. It knows a server by its public API only.
//
// A path acts as people with names, such as PAYER. The first call of one signs them in:
// by Login if the operator has named an account for them, else by Register, on test
// installations only. Both find $EMAIL and $PASSWORD.
type Trial struct {
	Register, Login Step
	// Close ends an account that Register has opened, Logout the session of another one.
	Close, Logout Step
	// Staff are people whose accounts have rights. They are never registered.
	Staff []string
	Walks []Walk
}

// Walk is the critical path of a module.
type Walk struct {
	Module string  // "qpaynet"
	Health string  // path of its health; a server without it does not have the module
	Checks []Check // in order, up to the first that fails
}

// Check is a step, and what its answer must be besides a success. It may use $NAME for
// what was kept in path, key and body, also by a module before: a step that keeps what
// is kept already is left out.
type Check struct {
	Step
	// Fresh is for accounts that were registered for the trial: the step leaves behind
	// what customers of a bank should not see.
	Fresh bool
	Want  string // "valid=true": a member of the answer, and its value
	// Unless is the code of a refusal that passes too, because a setting may ask for it.
	Unless string
}
