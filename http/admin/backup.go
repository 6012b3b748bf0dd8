package admin

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"time"
)

// BackupOrder says how a backup is to be encrypted. The zero value leaves that to the node.
type BackupOrder struct {
	Recipients  []string // public keys
	Unencrypted bool     // counts only without recipients
}

// Query returns the order as the parameters of a request.
func (o BackupOrder) Query() url.Values {
	query := url.Values{"recipient": o.Recipients}
	if o.Unencrypted {
		query.Set("unencrypted", "true")
	}
	return query
}

// BackupOrderOf reads what Query has written.
func BackupOrderOf(query url.Values) BackupOrder {
	return BackupOrder{Recipients: query["recipient"], Unencrypted: query.Get("unencrypted") == "true"}
}

// BackupMade describes a backup that a node has written, or has tried to write.
type BackupMade struct {
	SHA256         string // of the file, in hexadecimal; empty after an error
	Recipients     int
	IsUnderDataKey bool
}

// About describes the backup for the audit log.
func (b BackupMade) About() string {
	sum := cmp.Or(b.SHA256, "-")
	if b.IsUnderDataKey {
		return "sha256 " + sum + " for the data key"
	}
	return fmt.Sprintf("sha256 %s for %d recipients", sum, b.Recipients)
}

// BackupWriter lets a client take as long as it likes while it takes something at all:
// whoever stops would keep the only backup of the node for ever.
type BackupWriter struct {
	Begun bool // something was written

	to    http.ResponseWriter
	stall time.Duration
}

// NewBackupWriter writes to a client that may take nothing for so long; 30 s when zero.
func NewBackupWriter(to http.ResponseWriter, stall time.Duration) *BackupWriter {
	return &BackupWriter{to: to, stall: cmp.Or(stall, 30*time.Second)}
}

// Extend gives the client the whole time again.
func (b *BackupWriter) Extend() error {
	if err := http.NewResponseController(b.to).SetWriteDeadline(time.Now().Add(b.stall)); err != nil {
		return fmt.Errorf("extend the write deadline: %w", err)
	}
	return nil
}

// Write extends the time first.
func (b *BackupWriter) Write(p []byte) (int, error) {
	if err := b.Extend(); err != nil {
		return 0, err
	}
	b.Begun = true
	return b.to.Write(p)
}
