// Package audit has no code. The folders below it are the domains that keep the history provable: signed checkpoints, seals of
// closed periods, the archive, and the record of what staff have done.
//
// The bytes of the hash chain belong in ledgerchain, and the sentences of the audit log are written by http/service/auditlog.
package audit
