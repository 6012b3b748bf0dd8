package offline

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/http/admin"
	"coffer/node/datadir"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/node/pki"
	"coffer/snapshot"
	"coffer/store"
)

// maxLostPlaces is enough for all tables that one page names.
const maxLostPlaces = 100

// SalvageReport says what a salvaged copy holds.
type SalvageReport struct {
	Index     uint64 // the last entry that it holds
	LastInLog uint64 // zero if the log cannot be read
	// Damage is what the copy is marked with. It is empty for a state that has passed CheckFile without a salt.
	Damage string
	// Lost names the first few places whose rows could not be read, and Places counts them all.
	Lost   []string
	Places int
	// DataKey is the fingerprint of the data key under which the copy is encrypted, if it is.
	DataKey string
}

// Salvage copies the state of a stopped node, whatever has happened to its log. It changes nothing in the directory.
func Salvage(ctx context.Context, dir string, to io.Writer, policy BackupPolicy, order admin.BackupOrder, program string) (SalvageReport, error) {
	identity, err := datadir.ReadIdentity(dir)
	if errors.Is(err, os.ErrNotExist) {
		return SalvageReport{}, exit.Refused("%s is not the data directory of a node; check --data-dir", dir)
	}
	if err == nil {
		err = datadir.CheckRelease(dir)
	}
	if err != nil {
		return SalvageReport{}, err
	}
	unlock, err := datadir.LockToRead(dir)
	if err != nil {
		return SalvageReport{}, err
	}
	defer unlock()
	schema, err := fsm.Schema(modules.All())
	if err != nil {
		return SalvageReport{}, err
	}
	s := &salvage{
		policy: policy,
		order:  order,
		state:  store.Options{Path: filepath.Join(dir, datadir.StateFile), Schema: schema, Stamp: identity.Stamp()},
		copy: snapshot.Salvage{
			Source:   snapshot.Source{ClusterID: identity.ClusterID, Program: program, Sums: Sums},
			LedgerID: identity.LedgerID,
		},
	}
	log, err := cluster.SurveyLog(ClusterFiles(dir, identity, store.Applied{}))
	if err == nil && log.Broken == nil {
		s.LastInLog = log.Last
	}
	s.Damage = s.findDamage(ctx, dir, identity)
	switch {
	case ctx.Err() != nil:
		err = ctx.Err()
	case s.Damage == "":
		err = s.writeSound(ctx, to)
	default:
		// The mode cannot be read from a damaged state. Only coffer dev keeps its data key in the directory.
		s.policy.IsProduction = policy.Given != nil || isAbsent(filepath.Join(dir, pki.SecretFile(keystore.DataKeyFile)))
		err = s.writeDamaged(ctx, to)
	}
	return s.SalvageReport, err
}

type salvage struct {
	SalvageReport
	state  store.Options
	copy   snapshot.Salvage
	policy BackupPolicy
	order  admin.BackupOrder
}

// findDamage returns the first thing that is known or found to be wrong with the state.
func (s *salvage) findDamage(ctx context.Context, dir string, identity datadir.Identity) string {
	if identity.IsSalvaged() {
		return "this node was restored from a salvaged copy of damaged data"
	}
	mark, isMarked := datadir.ReadDamage(dir)
	if isMarked && mark.Kind == datadir.Outvoted {
		return "this node's data was found to be wrong: " + mark.Cause
	}
	db, err := store.Inspect(s.state)
	if err == nil {
		err = errors.Join(CheckFile(ctx, db, ""), db.Close())
	}
	if err == nil {
		return ""
	}
	first, _, _ := strings.Cut(err.Error(), "\n")
	return strings.ToValidUTF8(first, "?")
}

func (s *salvage) writeSound(ctx context.Context, to io.Writer) (err error) {
	db, err := store.Inspect(s.state)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	v := db.Latest()
	seal, err := s.policy.SealOf(v, s.order)
	v.Close()
	if err != nil {
		return err
	}
	state, err := db.Export()
	if err != nil {
		return err
	}
	defer state.Close()
	s.Index, s.DataKey = state.Applied().Index, seal.DataKey
	return seal.Write(to, func(to io.Writer) error { return s.copy.WriteSound(ctx, to, state) })
}

func (s *salvage) writeDamaged(ctx context.Context, to io.Writer) error {
	state, err := store.OpenSalvage(s.state)
	if err != nil {
		return exit.Refused("nothing can be salvaged, because the part of state.db that describes its contents cannot be read: %v; restore a backup instead", err)
	}
	seal, err := s.policy.seal(state.Applied().Version, "", s.order)
	if err == nil {
		s.Index, s.DataKey = state.Applied().Index, seal.DataKey
		err = seal.Write(to, func(to io.Writer) error { return s.copy.WriteDamaged(ctx, to, state, s.Damage, s.noteLost) })
	}
	return errors.Join(err, state.Close())
}

func (s *salvage) noteLost(lost store.Problem) {
	s.Places++
	if len(s.Lost) < maxLostPlaces {
		s.Lost = append(s.Lost, lost.Error())
	}
}
