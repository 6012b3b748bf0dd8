// Package pki holds the certificate authority of a cluster and the certificates of its nodes.
package pki
