//go:build measure && !linux

package bench

import (
	"context"
	"fmt"
)

// evict always fails here.
func evict(context.Context, int, string) error {
	return fmt.Errorf("%w: only Linux evicts a file that another process has mapped", errSkipped)
}
