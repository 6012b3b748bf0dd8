package store

import "math"

// bbolt maps a file in powers of two from smallestMapping to mappingStep, and beyond that in multiples of mappingStep.
const (
	smallestMapping = 32 << 10
	mappingStep     = 1 << 30
)

// mappingFor returns how many bytes of a file to map on an operating system. It is at least floor.
//
// Windows makes a file as large as its mapping, so a file gets no extra room there. The result must then be one of
// bbolt's own sizes: bbolt would round any other size up, beyond the MaxSize that openWritable sets, and refuse to
// open the file. A file from another system, or a compacted one, can have any size.
func mappingFor(goos string, floor, fileBytes int) int {
	if goos == "windows" {
		return roundUpToMapping(max(floor, fileBytes))
	}
	return max(floor, 4*fileBytes)
}

// roundUpToMapping returns the size that bbolt maps when it is asked for some bytes.
func roundUpToMapping(bytes int) int {
	for size := smallestMapping; size < mappingStep; size *= 2 {
		if bytes <= size {
			return size
		}
	}
	steps := (bytes-1)/mappingStep + 1
	if steps > math.MaxInt/mappingStep { // On a 32-bit machine, bbolt stops at the largest int too.
		return math.MaxInt
	}
	return steps * mappingStep
}
