//go:build linux

package rig

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

// linkLap is how many rounds of T27 one cluster meets.
const linkLap = 15

// linkFault is one round of T27. Afterwards the link must settle everything by itself.
type linkFault struct {
	name    string
	inflict func(*shop)
}

// breakLink is fault T27. Laps with an even seed use a directory, and the others OpenSSH and gpg. Successive
// seeds deal from one deck, so 14 laps try each fault in both ways. The last round destroys the cluster.
func breakLink(t *testing.T, c *Cluster, l *Load, random *rand.Rand, count int) {
	for _, n := range c.Nodes {
		n.Stop() // They lack the variables of a link.
	}
	s := newShop(t, c, l, random, l.Seed%2 == 1)
	deck := slices.Concat(bankFaults, fileFaults, folderFaults, bookingHabits, mailboxHabits())
	if s.sshd != nil {
		deck = slices.Concat(deck, serverFaults, signatureFaults)
	}
	if s.hasSmallDisks {
		deck = append(deck, diskFaults...)
	}
	for _, b := range blows {
		for _, point := range slices.Concat(sendingPoints, fetchingPoints) {
			deck = append(deck, b.at(point))
		}
	}
	randomOf(0).Shuffle(len(deck), func(i, j int) { deck[i], deck[j] = deck[j], deck[i] })
	first := int(l.Seed/2%uint64(len(deck))) * (linkLap - 1)
	for round := range count - 1 {
		s.meet(deck[(first+round)%len(deck)])
	}
	s.meet(linkFault{"one backup is restored twice", (*shop).restoreTwice})
	s.close()
}

// TestNoPayoutReachesTheBankTwice is the short run of T27.
func TestNoPayoutReachesTheBankTwice(t *testing.T) {
	t.Parallel()
	run := func(t *testing.T, secured bool, faults ...linkFault) {
		t.Parallel()
		seed, random := newSeed(t)
		s := newShop(t, Prepare(t), &Load{Seed: seed}, random, secured)
		for _, f := range faults {
			s.meet(f)
		}
		s.close()
	}
	t.Run("in a directory", func(t *testing.T) {
		run(t, false, slices.Concat(bankFaults, bookingHabits, []linkFault{lostAnswer.at("after rename"), wakingLeader.at("before rename")})...)
	})
	t.Run("behind OpenSSH and gpg", func(t *testing.T) { run(t, true, suddenKill.at("after rename")) })
}

// meet runs one round, and judges it.
func (s *shop) meet(f linkFault) {
	began := time.Now()
	s.round = f.name
	f.inflict(s)
	s.settle()
	s.load.Measure(f.name, time.Since(began))
	s.load.Tally("rounds "+s.way(), 1)
}
