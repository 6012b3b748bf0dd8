package api

import "net/http"

// Trial is how operators try a surface on a running server: who acts, and the critical
// path of each module. It knows a server by its public API only.
//
// A path acts as people with names, such as PAYER. The first call of one signs them in:
// by Login if the operator has named an account for them, else by Register, on test
// installations only. Both find $EMAIL and $PASSWORD.
type Trial struct {
	Surface         string // Naming it chooses all of its modules.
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

	// Locked is a path of everyday use that refuses a caller without a credential. A proxy may fail it and yet let Health
	// through, and an earlier release has it even if it lacks Health.
	Locked string
	// Credential names the words of the module's line in the file of accounts. Without that line no check is made.
	// Those in brackets are optional.
	Credential []string
	// CredentialIsOptional lets the checks run without that line. Those that need a word of it name the word in Needs.
	CredentialIsOptional bool
	// Prepare sets what every check of the module sends beyond its step, from what was kept. It may return a function
	// that decodes the body of the answer.
	Prepare func(r *http.Request, kept func(name string) string) (decode Decoder, err error)
}

// Decoder returns the plain body of an answer.
type Decoder func(h http.Header, body []byte) ([]byte, error)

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
	// Choose keeps values that take more than one member of the answer. If it returns a reason, the walk ends there
	// without a fault.
	Choose func(body []byte, kept func(name string) string) (values map[string]string, reason string)
	// Declined is why the walk ends without a fault if the answer is 403, as for a key that may only read.
	Declined string

	// Optional lets the walk go on without the step. It is skipped with a reason if it lacks a credential or a right, or
	// if it is Fresh and the accounts are not. The members below count only for optional steps.
	Optional bool
	// Needs names a value that an earlier step keeps, or a word of the walk's Credential. Without it the step is not made.
	Needs string
	// InPlaceOf names a value that an earlier step keeps. The step is made only without it.
	InPlaceOf string
	// Excuses are the codes of refusals that skip the step, because a setting or a limit may cause them.
	Excuses []string
	// Awaited repeats the step for a few seconds until its answer has what Want says.
	Awaited bool
	// Cleans marks a step that removes what an earlier one has created. It is also made after a failure.
	Cleans  bool
	Headers []CheckHeader
}

// CheckHeader is a header that a check sends. Its value may use $NAME.
type CheckHeader struct{ Name, Value string }
