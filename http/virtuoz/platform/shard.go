package platform

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"path"
	"regexp"

	"coffer/http/api"
	"coffer/store"
)

const shards = 256

type shardRequest struct {
	Namespace string `json:"namespace" validate:"required,oneof=evidence kyc"`
	Object    string `json:"object_id" validate:"required,max=128" doc:"Letters, digits, _ and -"`
}

var objectForm = regexp.MustCompile(`^[A-Za-z0-9_-]+$`)

// Check refuses what could lead out of a folder.
func (r *shardRequest) Check() *api.Violation {
	if !objectForm.MatchString(r.Object) {
		return &api.Violation{Field: "object_id", Reason: "must be letters, digits, _ and -"}
	}
	return nil
}

type shardPath struct {
	Hash  string `json:"hash" doc:"SHA-256 of namespace/object_id"`
	Shard int    `json:"shard" doc:"Its first 4 bytes modulo 256"`
	Path  string `json:"path"`
}

// computeShardPath reads nothing but that the session holds.
func computeShardPath(c *api.Call, in shardRequest) (shardPath, error) {
	sum := sha256.Sum256([]byte(in.Namespace + "/" + in.Object))
	hash := hex.EncodeToString(sum[:])
	out := shardPath{hash, int(binary.BigEndian.Uint32(sum[:]) % shards), path.Join(in.Namespace, hash[:2], hash[2:4], in.Object)}
	return out, c.Read(func(*store.View) error { return nil })
}
