// Package visible prepares text that somebody else has written for a terminal. [Text] alone decides
// which characters are shown as escapes, and everything else here prints through it.
//
// The functions that have the names of those in fmt trust their format, and none of their values.
// So a line or a column begins only where a format says so.
//
// Nothing that is stored may depend on this package, because its answers follow the version of Unicode.
package visible
