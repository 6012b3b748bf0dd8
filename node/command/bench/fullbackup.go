//go:build measure

package bench

import (
	"context"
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
	var beside work
	backUp := func(context.Context) error { return l.backUp(ctx) }
	_, err := repeatBeside(ctx, backUp, func() error { return l.send(ctx, &beside, l.singlesOn(""), l.size.postings/10) })
	return []figure{beside.figure("a bank's single postings beside a backup")}, err
}
