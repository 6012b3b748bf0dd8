package binding

import "bytes"

// MaxMembers is how many members all objects of a request may have together. It is more
// than fit into 1 MiB, and into the largest batch. Items of lists do not count: nothing is
// built for one beyond the limit of its list.
const MaxMembers = 250_000

const errTooManyMembers = Because("must not have more than 250000 fields")

// LimitOf returns the figure of the limit that an error of CheckShape names, else 0.
func LimitOf(reason Because) int64 {
	switch reason {
	case errTooDeep:
		return MaxDepth
	case errTooManyMembers:
		return MaxMembers
	}
	return 0
}

// mayExceed is false for most bodies, and much faster than measure.
func mayExceed(body []byte) bool {
	return bytes.Count(body, []byte("{"))+bytes.Count(body, []byte("[")) > MaxDepth ||
		len(body) > MaxMembers && bytes.Count(body, []byte(":")) > MaxMembers
}

// measure returns how deep JSON nests and how many members it has, in one pass without
// memory. It takes any bytes, and counts at least what a parser meets before their first fault.
func measure(body []byte) (depth, members int) {
	level := 0
	for at := 0; at < len(body); at++ {
		switch body[at] {
		case '{', '[':
			level++
			depth = max(depth, level)
		case '}', ']':
			level--
		case ':':
			members++
		case '"':
			at = closingQuote(body, at)
		}
	}
	return depth, members
}
