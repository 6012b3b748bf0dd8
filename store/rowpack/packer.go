package rowpack

import (
	"encoding/binary"
	"math"
	"slices"
)

// MaxSize is the most bytes of a pack with several rows.
const MaxSize = math.MaxUint16

const maxGroups = math.MaxUint8 + 1

// Packer writes packs, and reuses its memory for the next. Its zero value is ready.
type Packer struct {
	groups  []group
	lengths []int  // of the rows of each group
	groupOf []byte // by row
}

// Append appends a pack of as many of the first rows as fit into a size, and returns their number.
// It takes the first row however large that is.
func (p *Packer) Append(dst []byte, rows [][]byte, size int) (_ []byte, count int) {
	p.groupRows(rows[:min(len(rows), MaxRows)])
	count, groups := p.takeRows(min(size, MaxSize))
	start := len(dst)
	dst = binary.BigEndian.AppendUint16(dst, uint16(count))
	dst = append(dst, p.groupOf[:count]...)
	startsAt := len(dst)
	dst = append(dst, make([]byte, 2*groups)...)
	for i := range groups {
		binary.BigEndian.PutUint16(dst[startsAt+2*i:], uint16(len(dst)-start))
		dst = p.groups[i].appendTo(dst)
	}
	for i := range p.lengths {
		p.groups[i].reset()
	}
	return dst, count
}

// groupRows sorts the rows into groups, up to the first row for which no group is left.
func (p *Packer) groupRows(rows [][]byte) {
	p.lengths = p.lengths[:0]
	p.groupOf = p.groupOf[:0]
	for _, row := range rows {
		at := slices.Index(p.lengths, len(row))
		if at < 0 {
			at = len(p.lengths)
			if at == maxGroups {
				return
			}
			if at == len(p.groups) {
				p.groups = append(p.groups, group{})
			}
			p.lengths = append(p.lengths, len(row))
		}
		p.groups[at].rows = append(p.groups[at].rows, row)
		p.groupOf = append(p.groupOf, byte(at))
	}
}

// groupOverhead is the most that the start and the header of a group take.
const groupOverhead = 2 + 3*binary.MaxVarintLen16

// takeRows returns how many rows fit into a size, and how many groups those have.
func (p *Packer) takeRows(size int) (count, groups int) {
	size -= 2
	for _, at := range p.groupOf {
		g := &p.groups[at]
		switch g.taken {
		case 0:
			size -= groupOverhead + len(g.rows[0])
		case 1:
			g.findFields()
			size -= fieldSize*len(g.fields) + g.recordLength
		default:
			size -= g.recordLength
		}
		size--
		if size < 0 && count > 0 {
			break
		}
		g.taken++
		count++
		groups = max(groups, int(at)+1)
	}
	return count, groups
}
