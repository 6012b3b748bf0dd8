// Package router finds the target of a method and a path, with literals beside parameters.
package router
