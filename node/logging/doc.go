// Package logging writes the log of a node without holding up the request that logs.
package logging
