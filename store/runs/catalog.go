package runs

import "slices"

// Catalog lists all runs of a file. It is stored in the same transaction as their parts.
type Catalog struct {
	LastID  uint64   `cbor:"1,keyasint,omitempty"`
	Sets    []Set    `cbor:"2,keyasint,omitempty"`
	Expired []uint64 `cbor:"3,keyasint,omitempty"` // runs that nobody reads, and whose parts Sweep has yet to delete
}

// Name says whose rows a set holds.
type Name struct {
	Table     string `cbor:"1,keyasint"`
	Partition int64  `cbor:"2,keyasint,omitempty"`
}

// Set is the runs of one table or partition. Of two rows with one key, that of the earlier run counts.
type Set struct {
	Name Name  `cbor:"1,keyasint"`
	Runs []Run `cbor:"2,keyasint"`
}

// Run describes sorted rows in the file.
type Run struct {
	ID       uint64 `cbor:"1,keyasint"`
	Rows     int64  `cbor:"2,keyasint,omitempty"`
	Bytes    int64  `cbor:"3,keyasint,omitempty"` // of keys and values
	Filtered bool   `cbor:"4,keyasint,omitempty"`
	// Inputs is how many of the runs that follow it in the set are being merged into it.
	Inputs int `cbor:"5,keyasint,omitempty"`
	// Packed and Seed are those of its Form.
	Packed bool   `cbor:"6,keyasint,omitempty"`
	Seed   uint32 `cbor:"7,keyasint,omitempty"`
}

// Rows counts the rows of all runs of the set. A key that is in several counts in each.
func (s *Set) Rows() (rows int64) {
	for _, r := range s.Runs {
		rows += r.Rows
	}
	return rows
}

// Bytes is the size of the keys and values of those rows.
func (s *Set) Bytes() (bytes int64) {
	for _, r := range s.Runs {
		bytes += r.Bytes
	}
	return bytes
}

// Find returns a set, or nil if there is none of that name.
func (c *Catalog) Find(name Name) *Set {
	at := slices.IndexFunc(c.Sets, func(s Set) bool { return s.Name == name })
	if at < 0 {
		return nil
	}
	return &c.Sets[at]
}

// Expire drops the sets of a table's partitions below a number. Their parts stay until Sweep.
func (c *Catalog) Expire(table string, below int64) {
	var kept []Set
	for _, s := range c.Sets {
		if s.Name.Table != table || s.Name.Partition >= below {
			kept = append(kept, s)
			continue
		}
		for _, r := range s.Runs {
			c.Expired = append(c.Expired, r.ID)
		}
	}
	c.Sets = kept
}

func (c *Catalog) newRun(form Form) Run {
	c.LastID++
	return Run{ID: c.LastID, Filtered: form.Filtered, Packed: form.Packed, Seed: form.Seed}
}
