// Command coffer is a fintech appliance in one binary: a node and its tools.
// This file is nothing but wiring.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"coffer/node/command"
)

// version is set by make. Without it the program names the commit that Go has noted.
var version string

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	code := command.Run(ctx, command.BuildOf(version), os.Args[1:])
	stop()
	os.Exit(code)
}
