package bench

import (
	"crypto/sha256"
	"fmt"
	"runtime"
	"time"

	"github.com/prometheus/procfs"
)

// machine says where figures come from. What the system does not tell is "unknown" or zero.
type machine struct {
	CPU         string     `json:"cpu"`
	Cores       int        `json:"cores"`
	MemoryBytes uint64     `json:"memoryBytes"`
	System      string     `json:"system"` // operating system, kernel, architecture
	Directory   string     `json:"directory"`
	Filesystem  filesystem `json:"filesystem"`
	Go          string     `json:"go"`
	PulseBefore pulse      `json:"pulseBefore"`
	PulseAfter  pulse      `json:"pulseAfter"`
}

type filesystem struct {
	Type   string `json:"type"`
	Device string `json:"device"`
}

// pulse is the speed of the machine at one moment. Two of them tell a slow program from a slow hour.
type pulse struct {
	HashMegabytesPerSecond float64 `json:"hashMegabytesPerSecond"` // SHA-256 on one core
	SyncP50Millis          float64 `json:"syncP50Millis"`          // fsync of 4 KiB
	SyncP99Millis          float64 `json:"syncP99Millis"`
}

func (p pulse) String() string {
	return fmt.Sprintf("fsync p50 %.2f ms, p99 %.2f ms, SHA-256 %.0f MB/s", p.SyncP50Millis, p.SyncP99Millis, p.HashMegabytesPerSecond)
}

func describeMachine(dir string) (m machine, err error) {
	m = machine{
		CPU: processorName(), Cores: runtime.NumCPU(), System: runtime.GOOS + " " + said("uname", "-r") + " " + runtime.GOARCH, Go: runtime.Version(),
		Directory: dir, Filesystem: filesystem{Type: filesystemOf(dir), Device: said("findmnt", "-no", "SOURCE", "-T", dir)},
	}
	if proc, err := procfs.NewDefaultFS(); err == nil {
		if info, err := proc.Meminfo(); err == nil && info.MemTotalBytes != nil {
			m.MemoryBytes = *info.MemTotalBytes
		}
	}
	m.PulseBefore, err = takePulse(dir)
	return m, err
}

// hashTime is how long a pulse hashes.
const hashTime = 100 * time.Millisecond

func takePulse(dir string) (pulse, error) {
	syncs, err := syncTimes(dir)
	if err != nil {
		return pulse{}, fmt.Errorf("measure fsync: %w", err)
	}
	hash, megabyte, hashed, began := sha256.New(), make([]byte, 1<<20), 0, time.Now()
	for ; time.Since(began) < hashTime; hashed++ {
		hash.Write(megabyte)
	}
	return pulse{float64(hashed) / time.Since(began).Seconds(), millis(percentile(syncs, 50)), millis(percentile(syncs, 99))}, nil
}
