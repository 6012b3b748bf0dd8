package command

import (
	"errors"
	"fmt"
	"syscall"
	"testing"

	"github.com/alecthomas/kong"

	"coffer/store"
)

func TestAnErrorOfTheDiskGetsANextStepOnce(t *testing.T) {
	restore := &kong.Node{Name: "restore", Parent: &kong.Node{Name: "backup"}}
	for _, c := range []struct {
		err     error
		running *kong.Node
		want    string
	}{
		{fmt.Errorf("close state.db: %w", syscall.EIO), nil, adviceOnIOError},
		{fmt.Errorf("open state.db: %w", store.ErrDamaged), nil, adviceOnDamage},
		{fmt.Errorf("%w; run coffer repair", store.ErrDamaged), nil, ""},
		{store.ErrDamaged, restore, ""}, // The damage is in the backup, not in a node.
		{errors.New("there is no such user"), nil, ""},
	} {
		if got := diskAdvice(c.err, c.running); got != c.want {
			t.Errorf("%v gets %q, want %q", c.err, got, c.want)
		}
	}
}
