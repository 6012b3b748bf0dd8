package datadir

import (
	"fmt"
	"os"
	"runtime"

	"coffer/store/osfile"
)

// CheckInUse is for a running node. It fails if its state or log was deleted, or if another file has taken the name.
// The node would go on writing to the old file, and its next start would find none of that.
func (d *DataDir) CheckInUse() error {
	if runtime.GOOS == "windows" {
		return nil // An open file cannot be replaced there.
	}
	for _, name := range []string{StateFile, LogFile} {
		file, err := os.OpenFile(d.File(name), os.O_RDWR, 0)
		if err != nil {
			return err
		}
		isFree := osfile.Lock(file) == nil // bbolt locks the file that it has open.
		err = osfile.Release(file)
		if isFree {
			return fmt.Errorf("%s was replaced while the node was running: it is not the file that the node has open", d.File(name))
		}
		if err != nil {
			return err
		}
	}
	return nil
}
