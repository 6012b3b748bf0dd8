package double

import (
	"fmt"
	"slices"
)

// Refuse takes a file of payouts, and pays none of it. The bank remembers the file, so a new one needs another id, or another
// modifier and other trace numbers. Its payouts do not count as given, and may come again. The bank tells only a person, unless
// it is in the US and is to send every entry back in a file of rejects.
func (b *Bank) Refuse(file []byte, withRejects bool) error {
	if b.US != nil {
		o, _, err := b.registerACH(file)
		if err == nil && withRejects {
			b.sendRejects(slices.Concat(o.Batches...))
		}
		return err
	}
	id, _, err := b.read(file)
	if err != nil {
		return fmt.Errorf("read a pain.001: %w", err)
	}
	b.Received[id]++
	return nil
}
