//go:build measure

package bench

import (
	"context"
	"errors"
	"time"
)

// idleBackup times `backup create` while the node has no other work.
func (l *fullLedger) idleBackup(ctx context.Context) ([]figure, error) {
	began := time.Now()
	err := l.backUp(ctx)
	return []figure{{what: "backup of the idle node", value: time.Since(began).Seconds(), unit: "s"}}, err
}

// rateBesideBackups measures single postings while one backup follows the other.
func (l *fullLedger) rateBesideBackups(ctx context.Context) ([]figure, error) {
	loaded, end := context.WithCancel(ctx)
	defer end()
	backedUp := make(chan error, 1)
	go func() {
		var err error
		for err == nil && loaded.Err() == nil {
			err = l.backUp(ctx)
		}
		backedUp <- err
	}()
	var beside work
	err := l.send(ctx, &beside, l.singlesOn(""), l.size.postings/10)
	end()
	return []figure{beside.figure("a bank's single postings beside a backup")}, errors.Join(err, <-backedUp)
}
