package offsite

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"coffer/http/api/secret"
	"coffer/node/offsite/place"
	"coffer/snapshot"
	"coffer/store"
)

// Claim says which cluster writes an epoch. Claims are never deleted.
type Claim struct {
	ClusterID string     `cbor:"1,keyasint"`
	Time      store.Time `cbor:"2,keyasint"`
}

func claimName(epoch uint32) string { return fmt.Sprintf("claims/%d", epoch) }

// Epochs lists those of which the store has a claim, a segment or a base, oldest first. It does not
// go by claims alone, since the loss of one would hide a whole epoch.
func (s *Store) Epochs(ctx context.Context) ([]uint32, error) {
	var all []uint32
	for _, folder := range []string{"claims", "log", "base"} {
		epochs, err := s.epochsIn(ctx, folder)
		if err != nil {
			return nil, err
		}
		all = append(all, epochs...)
	}
	slices.Sort(all)
	return slices.Compact(all), nil
}

func (s *Store) epochsIn(ctx context.Context, folder string) ([]uint32, error) {
	var epochs []uint32
	err := s.list(ctx, folder, "", func(name string) {
		epoch, err := strconv.ParseUint(name, 10, 31)
		if err == nil && epoch > 0 && name[0] != '0' {
			epochs = append(epochs, uint32(epoch))
		}
	})
	slices.Sort(epochs)
	return epochs, err
}

func (s *Store) readClaim(ctx context.Context, epoch uint32) (Claim, error) {
	var c Claim
	err := s.readHeader(ctx, claimName(epoch), &c)
	return c, err
}

// CheckClaim fails unless a cluster has claimed an epoch.
func (s *Store) CheckClaim(ctx context.Context, epoch uint32, clusterID string) error {
	if s.key == nil {
		return fmt.Errorf("nothing has been written to the offsite store %s yet", s.Location)
	}
	held, err := s.readClaim(ctx, epoch)
	if err == nil && held.ClusterID == clusterID {
		return nil
	}
	if foreign := s.CheckOwner(ctx, epoch, clusterID); errors.Is(foreign, ErrForeign) {
		return foreign
	}
	if err == nil {
		return fmt.Errorf("%s: %w", s.Location, ErrForeign)
	}
	return err
}

// CheckOwner returns ErrForeign if only other clusters have claimed epochs of the store. The epoch is the cluster's present one.
func (s *Store) CheckOwner(ctx context.Context, epoch uint32, clusterID string) error {
	newest, newestOwn, err := s.newestClaims(ctx, clusterID)
	if err == nil && newest > 0 && newestOwn == 0 {
		return s.foreign(epoch)
	}
	return err
}

// foreign refuses a cluster that has never claimed an epoch of the store, although its data key opens the store. If it is
// past its first epoch, it was restored from a backup file of the cluster that has.
func (s *Store) foreign(epoch uint32) error {
	if epoch > snapshot.FirstEpoch {
		return refused(ErrForeign, "the offsite store %s belongs to the old cluster, and a restore from a backup file has begun a new cluster. "+
			"Prepare a new store with coffer backup init URL, and set COFFER_OFFSITE to it", s.Location)
	}
	return refused(ErrForeign, "the offsite store %s belongs to another cluster. If this node should be part of that cluster, stop the node, because its data directory is the wrong one "+
		"or is not mounted. If this is a separate installation, give it a new offsite store", s.Location)
}

// errClaimDenied says that a claim is not stored, and will not appear later either.
var errClaimDenied = errors.New("the offsite store refused the write with which this site would take over the store")

// claim reports whether an epoch is the cluster's afterwards. It reads the claim back, because the
// answer to a stored one may have been lost.
func (s *Store) claim(ctx context.Context, epoch uint32, own Claim) (bool, error) {
	failure := s.create(ctx, claimName(epoch), &own, nil)
	if failure == nil {
		return true, nil
	}
	held, err := s.readClaim(ctx, epoch)
	if errors.Is(err, place.ErrMissing) && errors.Is(failure, place.ErrDenied) {
		return false, fmt.Errorf("%w: %w", errClaimDenied, failure)
	}
	if errors.Is(err, place.ErrMissing) {
		return false, failure
	}
	return err == nil && held.ClusterID == own.ClusterID, err
}

// ClaimNext claims the epoch after the newest one for a new cluster. From then on every older site is superseded.
// With an error it returns the epoch whose claim may have been stored, or 0 if it has written nothing.
func (s *Store) ClaimNext(ctx context.Context, own Claim) (uint32, error) {
	for {
		epochs, err := s.Epochs(ctx)
		if err != nil {
			return 0, err
		}
		epoch := slices.Max(append(epochs, 0)) + 1
		won, err := s.claim(ctx, epoch, own)
		if errors.Is(err, errClaimDenied) {
			return 0, err
		}
		if err != nil || won {
			return epoch, err
		}
	}
}

// LaterClaim returns an epoch above the given one that somebody has claimed, and 0 if there is none.
// Only an authentic claim counts, so that no stray file stops a bank.
func (s *Store) LaterClaim(ctx context.Context, epoch uint32) (uint32, error) {
	claimed, err := s.epochsIn(ctx, "claims")
	if err != nil {
		return 0, err
	}
	var unreadable error
	for _, later := range slices.Backward(claimed) {
		if later <= epoch {
			break
		}
		_, unreadable = s.readClaim(ctx, later)
		if unreadable == nil {
			return later, nil
		}
	}
	return 0, unreadable
}

// NextClaim is LaterClaim for the one epoch that a take-over claims next. It makes no listing, so it may be asked
// every second. It misses a claim that has skipped a number, as that of a recovery may.
func (s *Store) NextClaim(ctx context.Context, epoch uint32) (uint32, error) {
	_, err := s.readClaim(ctx, epoch+1)
	switch {
	case errors.Is(err, place.ErrMissing):
		return 0, nil
	case IsDamage(err): // A take-over passes over a name that is taken.
		return s.LaterClaim(ctx, epoch)
	case err != nil:
		return 0, err
	}
	return epoch + 1, nil
}

// AreClaimedBy reports whether each epoch between two others has the claim of a cluster whose id begins with a prefix.
func (s *Store) AreClaimedBy(ctx context.Context, prefix string, after, before uint32) (bool, error) {
	for epoch := after + 1; epoch < before; epoch++ {
		c, err := s.readClaim(ctx, epoch)
		if err != nil && !IsDamage(err) {
			return false, err
		}
		if err != nil || !strings.HasPrefix(c.ClusterID, prefix) {
			return false, nil
		}
	}
	return true, nil
}

// SupersededError says that a cluster may not even write its own epoch, because a later site has it.
type SupersededError struct{ Epoch uint32 }

func (e *SupersededError) Error() string {
	return fmt.Sprintf("another site has taken over the offsite store in a site failover (as epoch %d)", e.Epoch)
}

// Join opens a store for a cluster that is to write an epoch. The first cluster that joins owns the
// store. It refuses another cluster's store with ErrForeign, and has then written nothing.
// A cluster that has joined may be superseded already, which LaterClaim tells.
func Join(ctx context.Context, a Address, keys *secret.DataKeys, epoch uint32, own Claim) (*Store, error) {
	s, err := Open(ctx, a, keys)
	if err != nil {
		return nil, err
	}
	if s.key == nil {
		err = s.drawKey(ctx, keys)
	}
	if err == nil {
		err = s.own(ctx, epoch, own)
	}
	if err == nil {
		err = s.shareKey(ctx, keys)
	}
	if err != nil {
		return nil, err
	}
	return s, nil
}

// own claims an epoch if the store is new, or if the newest claim is the cluster's from before a recovery.
func (s *Store) own(ctx context.Context, epoch uint32, own Claim) error {
	held, err := s.readClaim(ctx, epoch)
	if err == nil && held.ClusterID == own.ClusterID {
		return nil
	}
	if err != nil && !errors.Is(err, place.ErrMissing) {
		return err
	}
	newest, newestOwn, err := s.newestClaims(ctx, own.ClusterID)
	if err != nil {
		return err
	}
	switch {
	case newest > 0 && newestOwn == 0:
		return s.foreign(epoch)
	case newest != newestOwn || newest > epoch:
		return &SupersededError{Epoch: newest}
	}
	won, err := s.claim(ctx, epoch, own)
	if err == nil && !won {
		return refused(ErrForeign, "the offsite store %s belongs to another cluster, which has just claimed it", s.Location)
	}
	return err
}

// newestClaims returns the newest epoch that anybody has claimed, and the newest that one cluster has.
func (s *Store) newestClaims(ctx context.Context, clusterID string) (newest, newestOwn uint32, err error) {
	claimed, err := s.epochsIn(ctx, "claims")
	if err != nil {
		return 0, 0, err
	}
	for _, epoch := range claimed {
		c, err := s.readClaim(ctx, epoch)
		if err != nil {
			return 0, 0, err
		}
		newest = epoch
		if c.ClusterID == clusterID {
			newestOwn = epoch
		}
	}
	return newest, newestOwn, nil
}
