package admin

import (
	"cmp"
	"fmt"
	"net/http"
	"time"
)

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
