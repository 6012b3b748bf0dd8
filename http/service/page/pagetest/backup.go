package pagetest

import (
	"crypto/rand"
	"path/filepath"

	"coffer/http/admin"
	"coffer/http/api/secret"
	"coffer/node"
	"coffer/node/command/operator"
	"coffer/node/offline"
)

// Secrets are variables for a node that must not make its own: in production, or to be restored.
func Secrets() (variables []string) {
	for _, name := range []string{"AUTH_JWT_SECRET", "VEILNETX_SALT", "COFFER_DATA_KEY"} {
		variables = append(variables, name, rand.Text()+rand.Text())
	}
	return variables
}

// BacksUp returns the path of a new backup.
func (b *Bank) BacksUp() string {
	b.T.Helper()
	path := filepath.Join(b.T.TempDir(), "backup")
	if _, err := operator.CreateBackup(b.T.Context(), b.config.DataDir, path, admin.BackupOrder{}, nil); err != nil {
		b.T.Fatal(err)
	}
	return path
}

// Restored starts another node with the same environment from a backup.
func (b *Bank) Restored(backup string, changes ...func(*node.Config)) *Bank {
	b.T.Helper()
	c := b.config
	c.DataDir = b.T.TempDir()
	keys, _ := secret.NewDataKeys(string(c.Secrets.Data)) // A node in development needs none.
	if _, err := offline.RestoreBackup(b.T.Context(), offline.RestoreFlags{DataDir: c.DataDir, File: backup, DataKeys: keys}); err != nil {
		b.T.Fatal(err)
	}
	for _, change := range changes {
		change(&c)
	}
	return start(b.T, c)
}
