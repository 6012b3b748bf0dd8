package node

import (
	"fmt"
	"slices"
	"strings"

	"coffer/fsm/settings"
	"coffer/node/variables"
)

// dependentVariables lists the variables that a node reads only together with another one.
// A name that ends in _ stands for all known variables that begin with it.
var dependentVariables = []struct {
	needs string
	names []string
}{
	{"SMTP_HOST", []string{"SMTP_"}},
	{"SMTP_USER", []string{"SMTP_PASS"}},
	{"COFFER_PROXY", []string{"COFFER_NO_PROXY", "COFFER_PROXY_BY_NAME"}},
	{"COFFER_OIDC_ISSUER", []string{"COFFER_OIDC_"}},
	{"STRIPE_SECRET_KEY", []string{"STRIPE_API_BASE", "QPAYNET_STRIPE_WEBHOOK_SECRET"}},
	{"VAULTSPAY_CLIENT_ID", []string{"VAULTSPAY_CLIENT_SECRET"}},
	{"VAULTSPAY_CLIENT_SECRET", []string{"VAULTSPAY_CLIENT_ID"}},
}

// backupVariables are those of the BackupPlan beside its directory.
var backupVariables = []string{"COFFER_BACKUP_EVERY", "COFFER_BACKUP_KEEP", "COFFER_BACKUP_WEEKS", "COFFER_BACKUP_MONTHS", "COFFER_BACKUP_RECIPIENT"}

// IdleVariables names the variables that are set and have no effect, each with the reason. The check of
// a configuration and the log of a start both warn of them. No value is quoted, since some are secrets.
func (c *Config) IdleVariables(lookup func(string) (string, bool)) []string {
	return slices.Concat(c.lackingAnother(lookup), outranked(lookup))
}

// lackingAnother finds the variables of a feature that is off.
func (c *Config) lackingAnother(lookup func(string) (string, bool)) (warnings []string) {
	given := func(name string) bool { return set(lookup, name, name+"_FILE") }
	var named []string
	warn := func(name, needs string) {
		if given(name) && !slices.Contains(named, name) {
			named = append(named, name)
			warnings = append(warnings, fmt.Sprintf("%s has no effect without %s", name, needs))
		}
	}
	for _, group := range dependentVariables {
		if given(group.needs) {
			continue
		}
		for _, name := range expand(group.names) {
			warn(name, group.needs)
		}
	}
	if c.LinkDir == "" {
		for _, name := range expand([]string{"COFFER_LINK_"}) {
			warn(name, "COFFER_LINK_DIR")
		}
	}
	if c.Backups.Dir == "" {
		for _, name := range backupVariables {
			if c.Offsite.URL == "" || name == "COFFER_BACKUP_RECIPIENT" { // An offsite store follows the schedule too.
				warn(name, "COFFER_BACKUP_DIR")
			}
		}
	}
	return warnings
}

// expand returns the variables that some entries of dependentVariables stand for.
func expand(entries []string) (names []string) {
	for _, group := range variables.Groups {
		for _, v := range group.Variables {
			covers := func(entry string) bool {
				return entry == v.Name || strings.HasSuffix(entry, "_") && strings.HasPrefix(v.Name, entry)
			}
			if slices.ContainsFunc(entries, covers) {
				names = append(names, v.Name)
			}
		}
	}
	return names
}

// outranked finds the variables that lose against another name of the same value. Two names that agree are no mistake.
func outranked(lookup func(string) (string, bool)) (warnings []string) {
	for _, names := range rankedNames() {
		winner, _ := lookup(names[0])
		loser, _ := lookup(names[1])
		if winner != "" && loser != "" && winner != loser {
			warnings = append(warnings, fmt.Sprintf("%s has no effect, because %s is set", names[1], names[0]))
		}
	}
	return warnings
}

// rankedNames lists pairs of variables of which only the first counts if both are set.
func rankedNames() [][2]string {
	pairs := [][2]string{
		{settings.Mode.Name, "NODE_ENV"}, {"VEILNETX_SALT", "SHARD_HMAC_SECRET"}, {"VEILNETX_SALT_FILE", "SHARD_HMAC_SECRET"},
		{"COFFER_HTTP_ADDR", "AEVION_LISTEN"}, {"COFFER_HTTP_ADDR", "PORT"}, {"AEVION_LISTEN", "PORT"},
	}
	for _, s := range settings.All() {
		if s.Former != "" {
			pairs = append(pairs, [2]string{s.Name, s.Former})
		}
	}
	for _, group := range variables.Groups {
		for _, v := range group.Variables {
			if group.FromFile {
				pairs = append(pairs, [2]string{v.Name, v.Name + "_FILE"})
			}
		}
	}
	return pairs
}
