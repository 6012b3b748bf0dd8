package store

import "reflect"

// DeclaredIndex describes an index as the program declares it. Tests compare it with what earlier releases have stored.
type DeclaredIndex struct {
	Name   string
	Since  uint32 // 0 if it is in every version
	Unique bool
	Key    reflect.Type
}

// IndexesOf lists the indexes of a shape. Only a Table has any.
func IndexesOf(s Shape) (declared []DeclaredIndex) {
	table, ok := s.shape().(*untypedTable)
	if !ok {
		return nil
	}
	for _, index := range table.indexes {
		declared = append(declared, DeclaredIndex{
			Name:   index.bucket.name,
			Since:  index.bucket.since,
			Unique: index.unique,
			Key:    index.keyType,
		})
	}
	return declared
}
