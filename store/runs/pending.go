package runs

import (
	"bytes"
	"encoding/binary"

	"coffer/store/rowpack"
)

// pendingRows are copies of the rows that wait for a packed block.
type pendingRows struct {
	memory []byte
	ends   []int // of each row in memory

	packer  rowpack.Packer
	rows    [][]byte
	payload []byte
}

func (p *pendingRows) add(key, value []byte) {
	p.memory = binary.BigEndian.AppendUint16(p.memory, uint16(len(key)))
	p.memory = append(p.memory, key...)
	p.memory = append(p.memory, value...)
	p.ends = append(p.ends, len(p.memory))
}

// pack returns a payload of up to size bytes, and how many of the first rows it has. It is good until the next call.
func (p *pendingRows) pack(size int) (payload []byte, count int) {
	p.rows = p.rows[:0]
	start := 0
	for _, end := range p.ends {
		p.rows = append(p.rows, p.memory[start:end])
		start = end
	}
	p.payload, count = p.packer.Append(p.payload[:0], p.rows, size)
	return p.payload, count
}

// drop removes the rows that were just packed, and returns a copy of their last key.
func (p *pendingRows) drop(count int) (last []byte) {
	last, _ = splitRow(p.rows[count-1])
	last = bytes.Clone(last)
	size := p.ends[count-1]
	p.memory = append(p.memory[:0], p.memory[size:]...)
	p.ends = append(p.ends[:0], p.ends[count:]...)
	for i := range p.ends {
		p.ends[i] -= size
	}
	return last
}
