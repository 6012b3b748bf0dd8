package audit

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"

	"coffer/ledgerchain"
)

const (
	maxPolicyKeys = 256
	noQuorum      = "none"
)

// Policy says whose signatures count: C2SP tlog-policy. The key of manifests stands in it as
// the log <ledger id>/snapshot.
type Policy struct {
	logs      []note.Verifier
	witnesses []note.Verifier
	voters    []voter // members stand before their group
	quorum    string
}

// voter is a witness or a group.
type voter struct {
	name      string
	witness   note.Verifier
	threshold int
	members   []string
}

// policyParser remembers what may stand only once, so that no witness counts twice.
type policyParser struct {
	Policy
	named, grouped, keys map[string]bool
}

// ParsePolicy reads the log, witness, group and quorum lines of a policy file.
func ParsePolicy(text []byte) (*Policy, error) {
	p := policyParser{named: map[string]bool{}, grouped: map[string]bool{}, keys: map[string]bool{}}
	for i, line := range strings.Split(string(text), "\n") {
		if err := p.line(line); err != nil {
			return nil, fmt.Errorf("policy, line %d: %w", i+1, err)
		}
	}
	if len(p.logs) == 0 || p.quorum == "" {
		return nil, errors.New(`policy: the file needs at least one "log" line and one "quorum" line`)
	}
	return &p.Policy, nil
}

func (p *policyParser) line(line string) error {
	words := strings.FieldsFunc(line, func(r rune) bool { return r == ' ' || r == '\t' })
	switch n := len(words); {
	case strings.ContainsFunc(line, func(r rune) bool { return r < ' ' && r != '\t' || r == 0x7f }):
		return errors.New("the line contains a control character")
	case n == 0 || words[0][0] == '#':
		return nil
	case len(p.logs)+len(p.witnesses) > maxPolicyKeys:
		return fmt.Errorf("the policy has more than %d keys", maxPolicyKeys)
	case words[0] == "log" && (n == 2 || n == 3):
		return p.log(words[1])
	case words[0] == "witness" && (n == 3 || n == 4):
		return p.witness(words[1], words[2])
	case words[0] == "group" && n >= 4:
		return p.group(words[1], words[2], words[3:])
	case words[0] != "quorum" || n != 2:
		return errors.New(`the line must be "log KEY", "witness NAME KEY", "group NAME THRESHOLD MEMBER..." or "quorum NAME"`)
	case p.quorum != "":
		return errors.New(`this is a second "quorum" line, and only one is allowed`)
	case words[1] != noQuorum && !p.named[words[1]]:
		return fmt.Errorf("the quorum %q is not defined above as a witness or a group", words[1])
	}
	p.quorum = words[1]
	return nil
}

// log lets one public key stand under several origins, because a key may outlast an epoch.
func (p *policyParser) log(vkey string) error {
	key, err := note.NewVerifier(vkey)
	if err != nil {
		return fmt.Errorf(`the key in this "log" line cannot be read: %w`, err)
	}
	if slices.ContainsFunc(p.logs, func(other note.Verifier) bool { return other.Name() == key.Name() && other.KeyHash() == key.KeyHash() }) {
		return errors.New(`an earlier "log" line has the same key; remove one of the two`)
	}
	p.logs = append(p.logs, key)
	return nil
}

func (p *policyParser) witness(name, vkey string) error {
	key, err := ledgerchain.NewVerifier(vkey)
	if _, notPlain := note.NewVerifier(vkey); err != nil || notPlain == nil {
		return errors.New("the key is not the public key of a witness (cosignature/v1)")
	}
	public := strings.SplitN(vkey, "+", 3)[2]
	if p.keys[public] {
		return errors.New(`an earlier "witness" line has the same key; remove one of the two`)
	}
	p.keys[public] = true
	p.witnesses = append(p.witnesses, key)
	return p.define(voter{name: name, witness: key})
}

func (p *policyParser) group(name, rule string, members []string) error {
	threshold, _ := strconv.Atoi(rule) // what is no number is out of range
	switch rule {
	case "any":
		threshold = 1
	case "all":
		threshold = len(members)
	}
	if threshold < 1 || threshold > len(members) {
		return fmt.Errorf("the group's threshold %q must be any, all or a number from 1 to %d", rule, len(members))
	}
	for _, member := range members {
		if !p.named[member] || p.grouped[member] {
			return fmt.Errorf("the group member %q is not defined above, or is already a member of a group", member)
		}
		p.grouped[member] = true
	}
	return p.define(voter{name: name, threshold: threshold, members: members})
}

func (p *policyParser) define(v voter) error {
	if v.name == noQuorum || p.named[v.name] {
		return fmt.Errorf("the name %q is taken; give each witness and group its own name", v.name)
	}
	p.named[v.name] = true
	p.voters = append(p.voters, v)
	return nil
}
