// Command check refuses a mistyped variable of make faults or make simulate. The tests refuse it too,
// but only after they are compiled, and perhaps after other packages have run for hours.
package main

import (
	"log"
	"os"

	"coffer/node/tools/testenv"
)

func main() {
	log.SetFlags(0)
	runs := map[string]testenv.Variables{"faults": testenv.Faults, "years": testenv.Years}
	if len(os.Args) != 2 || runs[os.Args[1]] == nil {
		log.Fatal("usage: check faults | years")
	}
	err := runs[os.Args[1]].Check()
	if err != nil {
		log.Fatal(err)
	}
}
