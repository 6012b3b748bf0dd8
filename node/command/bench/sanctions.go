//go:build measure

package bench

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// screeningPoll keeps questions for the status from costing what they measure.
const screeningPoll = 100 * time.Millisecond

// madeUpEntries is about as many as the lists of OFAC, the UN, the EU and the UK have together.
const madeUpEntries = 30_000

// madeUpName is of words with two to four syllables, so that many are near each other, as real names are.
func madeUpName(random *rand.Rand, words int) string {
	const consonants, vowels = "bdfghklmnprstvz", "aeiou"
	name := make([]string, words)
	for i := range name {
		for range 2 + random.IntN(3) {
			name[i] += string(consonants[random.IntN(len(consonants))]) + string(vowels[random.IntN(len(vowels))])
		}
	}
	return strings.Join(name, " ")
}

// importLists imports the lists of --lists, or else one that is made up, with two names for each entry.
func (b *bank) importLists(ctx context.Context) error {
	folders := b.Lists
	if len(folders) == 0 {
		random := rand.New(rand.NewPCG(1, 1))
		var text strings.Builder
		text.WriteString("id,type,name,birth\n")
		for i := range 2 * madeUpEntries {
			fmt.Fprintf(&text, "%d,person,%s,%d\n", i/2, madeUpName(random, 3), 1940+i/2%60)
		}
		folders = []string{filepath.Join(b.dir, "list")}
		if err := os.Mkdir(folders[0], 0o700); err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(folders[0], "own.csv"), []byte(text.String()), 0o600); err != nil {
			return err
		}
	}
	for _, folder := range folders {
		files, err := os.ReadDir(folder)
		if err != nil {
			return err
		}
		arguments := []string{"screening", "import", "--data-dir", b.nodes[0].dir}
		for _, f := range files {
			arguments = append(arguments, filepath.Join(folder, f.Name()))
		}
		if _, err := b.execute(ctx, arguments...); err != nil {
			return err
		}
	}
	return nil
}

// screeningStatus is how far a node says that screening has come.
type screeningStatus struct {
	Set                     uint64
	Rescreening, Rescreened screeningRound
}

type screeningRound struct {
	Set           uint64
	Checked, Hits int
}

// awaitScreening waits until the status fits, and returns it.
func (n *node) awaitScreening(ctx context.Context, fits func(*screeningStatus) bool) (s screeningStatus, err error) {
	err = n.await(ctx, func(ctx context.Context) error {
		pause(ctx, screeningPoll)
		s = screeningStatus{}
		err := ask(ctx, filepath.Join(n.dir, "admin.sock"), "/admin/v1/screening", &s)
		if err == nil && !fits(&s) {
			err = fmt.Errorf("screening stands at %+v", s)
		}
		return err
	})
	return s, err
}

func (s *screeningStatus) isDone() bool { return s.Rescreened.Set == s.Set }
