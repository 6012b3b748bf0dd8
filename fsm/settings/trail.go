package settings

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"coffer/ledgerchain"
)

// The periods at whose end, in UTC, balances are sealed.
const (
	Never = "never"
	Day   = "day"
	Month = "month"
)

// Values of the audit trail.
var (
	CheckpointEvery = duration("COFFER_CHECKPOINT_INTERVAL", "1s", "how often a checkpoint (a hash of all entries so far) is signed while the hash chain grows; 0 is never")
	SealEvery       = oneOf("COFFER_SEAL_EVERY", Never, Never, "whether all balances are automatically recorded (sealed) in the hash chain at the end of each day or month (UTC)", Never, Day, Month)
	Witnesses       = parsed("COFFER_WITNESSES", "", "", "witnesses (outside parties that cosign checkpoints of the hash chain), separated by commas; each is a public key, then a space and its URL unless it works offline", parseWitnesses)
)

// Witness is somebody who cosigns checkpoints.
type Witness struct {
	Key string // the public key as text
	URL string // before /add-checkpoint; empty behind an air gap
}

const maxWitnesses = 16

var witnessURL = regexp.MustCompile(`^https?://[^\s/?#@]+(/[^\s?#]*)?$`)

func parseWitnesses(text string) (list []Witness, err error) {
	for i, item := range (Words{}).Parse(text) {
		key, address, _ := strings.Cut(item, " ")
		w := Witness{Key: key, URL: strings.TrimRight(strings.TrimSpace(address), "/")}
		if _, err := ledgerchain.NewCosignatureVerifier(key); err != nil {
			return nil, fmt.Errorf("item %d has no public key of a witness", i+1)
		}
		if w.URL != "" && !witnessURL.MatchString(w.URL) {
			return nil, fmt.Errorf("item %d has no http or https address", i+1)
		}
		if slices.ContainsFunc(list, func(other Witness) bool { return other.Key == key }) {
			return nil, errors.New("names a witness twice")
		}
		list = append(list, w)
	}
	return list, unless(len(list) <= maxWitnesses, fmt.Sprintf("names more than %d witnesses", maxWitnesses))
}
