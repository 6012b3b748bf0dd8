package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"reflect"
	"testing"

	"coffer/node/tools/testenv"
	"coffer/store/boltpage"
)

// reopen starts again on the same file, with one sync or two.
func (o *outage) reopen(twoSyncs bool) {
	must(o, o.bolt.Close())
	var err error
	o.bolt, err = openBoltSyncing(o.path, twoSyncs)
	must(o, err)
}

func TestWithTwoSyncsBboltCommitsAlone(t *testing.T) {
	o := newOutage(t, 1, map[string]int{})
	o.append(1, 3)
	o.reopen(true)
	if reflect.ValueOf(o.bolt.BoltStore).Elem().FieldByName("conn").Elem().FieldByName("NoSync").Bool() {
		t.Error("bbolt does not sync")
	}
	o.bolt.sync = func() error { return errors.New("a third sync") }
	o.append(4, 3)
	newer, older, err := o.bolt.pages.commits()
	must(t, err)
	if !newer.plain() || !older.plain() {
		t.Error("a meta page has a record")
	}
}

// Every call that has returned is found by the next start, whichever mode wrote it and whichever reads it.
func TestALogChangesBetweenOneSyncAndTwoAtAnyStart(t *testing.T) {
	seed := testenv.Seed(t)
	o := newOutage(t, seed, map[string]int{})
	for range 20 {
		o.reopen(o.random.IntN(2) == 0)
		for range o.random.IntN(3) {
			o.call()
			if !maps.Equal(o.restart(o.content()), o.now) {
				t.Fatalf("with twoSyncs %v a call has returned and is lost", o.bolt.twoSyncs)
			}
		}
	}
	if n := o.results["rolled back"]; n > 0 {
		t.Errorf("%d whole commits were rolled back", n)
	}
}

func TestAFlippedBitInTheNewestMetaPageLosesNoVote(t *testing.T) {
	for _, twoSyncs := range []bool{false, true} {
		t.Run(fmt.Sprint("two syncs ", twoSyncs), func(t *testing.T) {
			o := newOutage(t, 1, map[string]int{})
			o.reopen(twoSyncs)
			o.now[0] = "the vote"
			must(t, o.bolt.Set([]byte(keyVote), []byte(o.now[0])))
			newer, older, err := o.bolt.pages.commits()
			must(t, err)
			for bit := range int64(8 * boltpage.MetaSize) {
				content := o.content()
				content[newer.offset+boltpage.HeaderSize+bit/8] ^= 1 << (bit % 8)
				if _, _, err := inspect(bytes.NewReader(content), int64(len(content))); !errors.Is(err, errNoCommit) {
					t.Fatalf("bit %d: error %v, want a refusal", bit, err)
				}
			}
			content := o.content()
			content[older.offset+boltpage.HeaderSize] ^= 1
			if !maps.Equal(o.restart(content), o.now) {
				t.Error("damage to the older meta page has lost the vote")
			}
		})
	}
}

func TestTwoSyncsBeginAfterAnUnfinishedAppend(t *testing.T) {
	o := newOutage(t, 1, map[string]int{})
	o.append(1, 3)
	before := maps.Clone(o.now)
	o.append(4, 1)
	newest, _, err := o.bolt.pages.commits()
	must(t, err)
	image := o.synced[len(o.synced)-1]
	clear(image[newest.offset+recordAt : newest.offset+sectorSize])
	must(t, o.bolt.Close())
	must(t, os.WriteFile(o.path, image, 0o600))
	o.bolt, err = openBoltSyncing(o.path, true)
	must(t, err)
	if !maps.Equal(o.restart(o.content()), before) {
		t.Error("the log is not as before the append")
	}
}
