//go:build linux

package rig

import "testing"

// The client for Go has the same test in its own package.
func TestNoSlipOfAScriptTakesEverythingOrRoundsAnInteger(t *testing.T) {
	t.Parallel()
	javaScript := TypeScript
	javaScript.build = "true" // The program makes mistakes that a compiler would refuse.
	for _, l := range []Language{javaScript, Python} {
		t.Run(l.Name, func(t *testing.T) { installProgram(t, l, "slips").Shell(t, l.Run) })
	}
}
