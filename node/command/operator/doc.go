// Package operator is the client of the admin socket, and the commands that talk to a running node through it.
package operator
