// Package ratelimit counts requests by class and client, in bounded memory.
package ratelimit
