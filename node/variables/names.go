package variables

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"coffer/fsm/settings"
	"coffer/http/api/spelling"
)

// Names holds every variable that the program reads, each with the other names of the same value.
type Names map[string][]string

// Known returns the names of all settings, of all Groups and of the given flags. Each flag
// is the list of its variables.
func Known(flags ...[]string) Names {
	names := Names{}
	for _, variables := range flags {
		names.add(variables...)
	}
	for _, s := range settings.All() {
		names.add(s.Names()...)
	}
	for _, group := range Groups {
		for _, v := range group.Variables {
			if names.add(v.Name); group.FromFile {
				names.add(v.Name, v.Name+"_FILE")
			}
			if v.AliasOf != "" {
				names.add(slices.Concat(names[v.AliasOf], names[v.Name])...)
			}
		}
	}
	for _, name := range ofGo {
		names.add(name)
	}
	return names
}

// ofGo are the variables that Go's runtime and library read.
var ofGo = []string{"GOMEMLIMIT", "GOGC", "GOMAXPROCS", "SSL_CERT_FILE", "SSL_CERT_DIR", "TZ"}

func (n Names) add(same ...string) {
	for _, name := range same {
		if len(same) > len(n[name]) {
			n[name] = same
		}
	}
}

func isSecret(name string) bool {
	return slices.ContainsFunc(FromFiles(), func(v Variable) bool { return v.Name == name })
}

var (
	ours = regexp.MustCompile(`(?i)^(COFFER|AEVION|QPAYNET|VEILNETX|ZTIDE|QCHAINGOV|QGOOD|QMASKCARD|QASH|VAULTSPAY|VIRTUOZ|MYPAYVERSE|SMTP|AUTH_JWT)_`)
	// ofOthers matches what tests and the generated clients set, and what Kubernetes sets for a service that is named like us.
	ofOthers = regexp.MustCompile(`^COFFER_(TEST_|BENCH_|URL=)|^\w+_(SERVICE_(HOST|PORT(_\w+)?)=|PORT_\d+_(TCP|UDP|SCTP)\w*=|PORT=(tcp|udp|sctp)://)`)
)

// Strays describes the unknown variables among pairs of NAME=value that were probably meant for
// this program: those with one of its prefixes, and those that are a slip away from a known name.
func (n Names) Strays(environ []string) (found []string) {
	for _, pair := range slices.Sorted(slices.Values(environ)) {
		name, _, _ := strings.Cut(pair, "=")
		if n[name] != nil || ofOthers.MatchString(pair) {
			continue
		}
		slip := func(known string) bool { return len(known) > 10 && isSlip(strings.ToUpper(name), known) }
		if ours.MatchString(name) || slices.ContainsFunc(slices.Collect(maps.Keys(n)), slip) {
			found = append(found, n.unknown(name))
		}
	}
	return found
}

func isSlip(name, known string) bool {
	return max(len(name)-len(known), len(known)-len(name)) <= 1 && spelling.Distance(name, known) <= 1
}

func (n Names) unknown(name string) string {
	if nearest := n.Nearest(name); nearest != "" {
		return name + " is unknown: did you mean " + nearest + "?"
	}
	return shown(name) + " is unknown to Coffer: correct the name, or remove the variable"
}

// maxSlips is the most changes by which a name can be a misspelling. A name that is further away means something else, and its
// value could do harm under the suggested name, as a 0 would in COFFER_DUAL_CONTROL.
const maxSlips = 4

// Nearest returns the known name that is most like a name, or nothing if more than half
// of it, or more than maxSlips characters, would have to change. A forgotten prefix counts as one change.
func (n Names) Nearest(name string) (nearest string) {
	name = strings.ToUpper(strings.ReplaceAll(strings.TrimLeft(name, "-"), "-", "_"))
	least := min(len(name)/2, maxSlips) + 1
	for _, known := range slices.Sorted(maps.Keys(n)) {
		_, bare, _ := strings.Cut(known, "_")
		if d := min(spelling.Distance(name, known), spelling.Distance(name, bare)+1); d < least {
			nearest, least = known, d
		}
	}
	return nearest
}
