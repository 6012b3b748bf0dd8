package node

import (
	"fmt"
	"slices"
	"strings"

	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/node/keystore"
	"coffer/node/variables"
)

// backupVariables lists the variables of the BackupPlan that concern only the schedule.
var backupVariables = []string{"COFFER_BACKUP_EVERY", "COFFER_BACKUP_KEEP", "COFFER_BACKUP_WEEKS", "COFFER_BACKUP_MONTHS"}

// IdleVariables returns a warning, with the reason, for each variable that is set but has no effect. Both the configuration
// check and the startup log show these warnings. They never quote a value, because some values are secrets.
func (c *Config) IdleVariables(lookup func(string) (string, bool)) []string {
	return slices.Concat(c.lackingAnother(lookup), outranked(lookup), publishableKey(lookup))
}

// publishableKey returns a warning if the Stripe key is a publishable key, which is meant for browsers, instead of a secret
// key.
func publishableKey(lookup func(string) (string, bool)) []string {
	key, err := keystore.LookupSecret(lookup, payment.StripeKey)
	if err != nil || !strings.HasPrefix(string(key), "pk_") { // Review reports a secret that cannot be read.
		return nil
	}
	return []string{payment.StripeKey + " has no effect, because it is a publishable key: use one that begins with sk_ or rk_"}
}

// lackingAnother returns a warning for each variable that has no effect because another variable that it needs is not set.
func (c *Config) lackingAnother(lookup func(string) (string, bool)) (warnings []string) {
	given := func(name string) bool {
		if name == "COFFER_LINK_DIR" { // A flag may give it too.
			return c.LinkDir != ""
		}
		return set(lookup, name, name+"_FILE")
	}
	var named []string
	warn := func(name, needs string) {
		if given(name) && !slices.Contains(named, name) {
			named = append(named, name)
			warnings = append(warnings, fmt.Sprintf("%s has no effect without %s", name, needs))
		}
	}
	for _, v := range variables.All() {
		for _, needed := range v.Needs {
			if !given(needed) {
				warn(v.Name, needed)
			}
		}
	}
	if c.Backups.Dir == "" && c.Offsite.URL == "" { // An offsite store follows the schedule too.
		for _, name := range backupVariables {
			warn(name, "COFFER_BACKUP_DIR")
		}
	}
	return warnings
}

// outranked returns a warning for each variable that is overridden by another variable for the same setting. There is no
// warning if both have the same value.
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
		{settings.Mode.Name, "NODE_ENV"}, {settings.Mode.Alias(), "NODE_ENV"}, {variables.HMACKey, "SHARD_HMAC_SECRET"},
		{"COFFER_HTTP_ADDR", "AEVION_LISTEN"}, {"COFFER_HTTP_ADDR", "PORT"}, {"AEVION_LISTEN", "PORT"},
	}
	for _, s := range settings.All() {
		if s.Former != "" {
			pairs = append(pairs, [2]string{s.Name, s.Former}, [2]string{s.Alias(), s.Former})
		}
	}
	for _, v := range variables.FromFiles() {
		pairs = append(pairs, [2]string{v.Name, v.Name + "_FILE"})
		if v.AliasOf != "" && v.AliasOf != variables.HMACKey { // The two names of that key must agree, so neither wins.
			pairs = append(pairs, [2]string{v.AliasOf, v.Name}, [2]string{v.AliasOf + "_FILE", v.Name})
		}
	}
	return pairs
}
