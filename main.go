// Command coffer is a fintech appliance in one binary: a node and its tools.
// This file is nothing but wiring.
package main

import (
	"context"
	_ "embed"
	"os"
	"os/signal"
	"syscall"

	"coffer/node/command"
)

// version is set by make. Without it the program names the commit that Go has noted.
var version string

//go:embed LICENSE
var license []byte

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	build := command.BuildOf(version)
	build.License = license
	code := command.Run(ctx, build, os.Args[1:])
	stop()
	os.Exit(code)
}
