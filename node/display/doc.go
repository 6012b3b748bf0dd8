// Package display prints progress and results for the person who runs a command.
package display
