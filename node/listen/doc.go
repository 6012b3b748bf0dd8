// Package listen opens the sockets of a node and limits the connections that they hold.
package listen
