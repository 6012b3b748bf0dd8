package store

import (
	"errors"
	"fmt"

	"go.etcd.io/bbolt"
)

// Relabel assigns a closed state file to another data directory, by replacing the file's stamp and its Applied record. The
// file's current stamp must be o.Stamp. Both values change in one durable transaction, and the rows stay unchanged.
func Relabel(o Options, stamp []byte, applied Applied) error {
	o.setDefaults()
	readable, err := openReadable(o)
	if err != nil {
		return err
	}
	err = readable.bolt.Close()
	if err != nil {
		return fmt.Errorf("relabel %s: %w", o.Path, err)
	}
	file, err := openWritable(o.Path, o.mappedBytes())
	if err != nil {
		return err
	}
	err = file.bolt.Update(func(tx *bbolt.Tx) error {
		sums, err := readSums(tx, tx.ID()-1)
		if err != nil {
			return err
		}
		meta := tx.Bucket([]byte(metaBucket))
		return errors.Join(putMeta(meta, stampKey, stamp), putMeta(meta, appliedKey, Encode(applied)), putSums(tx, sums))
	})
	err = errors.Join(err, file.bolt.Close())
	if err != nil {
		return fmt.Errorf("relabel %s: %w", o.Path, err)
	}
	return nil
}
