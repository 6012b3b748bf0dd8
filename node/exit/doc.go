// Package exit holds the exit codes of the program and the errors that decide them.
package exit
