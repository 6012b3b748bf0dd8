package variables

import (
	"fmt"
	"slices"
)

// The two names of the variable with the HMAC key of the hash chain.
const (
	HMACKey      = "COFFER_HMAC_KEY"
	OlderHMACKey = "VEILNETX_SALT"
)

// TwoValues is the error for two names of one variable that have different values. It quotes neither, since they may be secret.
func TwoValues(name, other string) error {
	return fmt.Errorf("%s and %s are two names for the same thing, but have different values: remove one of them", name, other)
}

// Variable is one that a node reads, and that is neither a flag nor a setting.
type Variable struct {
	Name    string
	Meaning string // in Markdown, with links that start from docs/reference

	AliasOf string   // the newer name of the same value, which wins
	Needs   []string // the variables without which it has no effect
	Compare Comparison

	Surface  string // the only API that reads it, if there is one
	Required bool   // in production that API is off without it
	File     string // where coffer setup writes a random value; empty if it draws none
	Advice   string // how coffer setup asks for a value that it does not draw
}

// Comparison says how coffer status compares a variable between nodes.
type Comparison int

const (
	// ByValue is for a variable that must be equal on all nodes.
	ByValue Comparison = iota
	// ByPresence allows any value, but a leader without one could not do the work of the others.
	ByPresence
	// Never is for a machine's own values, for older names, and for the signing keys, which the state names.
	Never
)

// A token acts for a named person without a second factor, so none is made unasked.
const adviceOnQashTokens = "Qash's staff can work in the console. Their API routes return 404 until each folder's configuration has\n" +
	"a token of at least 32 characters for each person:\n  QASH_ADMIN_TOKEN=NAME:TOKEN,NAME:TOKEN"

// Group is one table of docs/reference/variables.md.
type Group struct {
	Heading   string
	FromFile  bool // NAME_FILE may name a file with the value, which may be a secret
	Variables []Variable
}

// Groups lists the variables that are neither flags nor settings. Any other name is reported as
// unknown. The commands setup, config check and status follow this table, and docs/reference/variables.md
// is generated from it. The files jwt, salt and data have the names that the Debian package uses.
var Groups = []Group{
	{"Secrets", true, []Variable{
		{Name: "AUTH_JWT_SECRET", File: "jwt", Meaning: "Signs session tokens. [Required](../operate/keys.md) in production."},
		// Nodes compare this key by its fingerprint, so that each may give it under another name.
		{Name: HMACKey, File: "salt", Compare: Never, Meaning: "The HMAC key of the hash chain, also called its salt. Required in production."},
		{Name: OlderHMACKey, AliasOf: HMACKey, Compare: Never, Meaning: "Another name of `COFFER_HMAC_KEY`. If both are set, they must be equal."},
		{Name: "SHARD_HMAC_SECRET", AliasOf: OlderHMACKey, Compare: Never, Meaning: "An older name of `COFFER_HMAC_KEY`."},
		{Name: "COFFER_DATA_KEY", File: "data", Meaning: "Encrypts personal data. Required in production."},
		// This is no alias, because the upgrade from 0.0 reads it beside another COFFER_DATA_KEY.
		{Name: "QPAYNET_ENCRYPTION_KEY", Compare: Never, Meaning: "An older name of `COFFER_DATA_KEY`."},
		{Name: "COFFER_LOG_KEY", File: "log.key", Compare: Never,
			Meaning: "[Signs checkpoints](../operate/checkpoints.md#keys), in place of `secrets/log.key`."},
		{Name: "COFFER_SNAPSHOT_KEY", File: "snapshot.key", Compare: Never, Meaning: "Signs exports for auditors, in place of `secrets/snapshot.key`."},
		{Name: "ZTIDE_SERVICE_KEY", Surface: "aevion", File: "aevion-service-key",
			Meaning: "The credential of a service that reports reputation events to AEVION."},
		{Name: "QPAYNET_PII_SALT", Surface: "aevion",
			Meaning: "If set, AEVION's audit trails show [pseudonyms for IP addresses](../api/aevion.md#ip-addresses-in-audit-trails)."},
		{Name: "QASH_ADMIN_TOKEN", Surface: "qash", Advice: adviceOnQashTokens,
			Meaning: "The [tokens of Qash's staff](../api/qash.md#staff-admit-a-partner)."},
		{Name: "VAULTSPAY_CLIENT_ID", Surface: "vaultspay", Required: true, File: "vaultspay-client-id", Needs: []string{"VAULTSPAY_CLIENT_SECRET"},
			Meaning: "The credential of the first VaultsPay app. Without it, card issuing is off."},
		{Name: "VAULTSPAY_CLIENT_SECRET", Surface: "vaultspay", Required: true, File: "vaultspay-client-secret", Needs: []string{"VAULTSPAY_CLIENT_ID"},
			Meaning: "The secret of that credential."},
		{Name: "VIRTUOZ_SERVICE_KEY", Surface: "virtuoz", File: "virtuoz-service-key",
			Meaning: "The credential of the [signer](../api/virtuoz-signer.md) for crypto custody."},
		{Name: "COFFER_CHAIN_KEY", Surface: "mypayverse", Required: true, File: "chain.key",
			Meaning: "The [master keys of hot wallets](../operate/keys.md#keys-of-hot-wallets). Without it, MyPayVerse is off."},
		{Name: "COFFER_LINK_SSH_KEY", Needs: []string{"COFFER_LINK_DIR"}, Compare: ByPresence,
			Meaning: "The private SSH key of the [links to banks](../operate/bank-link.md)."},
		{Name: "COFFER_LINK_PGP_KEY", Needs: []string{"COFFER_LINK_DIR"}, Compare: ByPresence, Meaning: "Their private OpenPGP key."},
		{Name: "STRIPE_SECRET_KEY", Meaning: "The API key for [top-ups by card](../operate/payments.md#by-card)."},
		{Name: "QPAYNET_STRIPE_WEBHOOK_SECRET", Needs: []string{"STRIPE_SECRET_KEY"}, Meaning: "The signing secret of Stripe's events."},
	}},
	{"Mail, Stripe and the proxy", true, []Variable{
		{Name: "SMTP_HOST", Compare: ByPresence, Meaning: "The [mail server](../operate/mail.md). Without it, production sends no mail."},
		{Name: "SMTP_PORT", Needs: []string{"SMTP_HOST"}, Compare: Never, Meaning: "Its port, 587 by default."},
		{Name: "SMTP_TLS", Needs: []string{"SMTP_HOST"}, Compare: Never,
			Meaning: "`implicit` or `starttls`. By default the first on port 465, and the second elsewhere."},
		{Name: "SMTP_USER", Needs: []string{"SMTP_HOST"}, Compare: Never, Meaning: "The user name for that server."},
		{Name: "SMTP_PASS", Needs: []string{"SMTP_HOST", "SMTP_USER"}, Compare: Never, Meaning: "The password for that server."},
		{Name: "SMTP_AUTH", Needs: []string{"SMTP_HOST"}, Compare: Never,
			Meaning: "The [mechanism of the login](../operate/mail.md#logging-in). By default PLAIN or LOGIN."},
		{Name: "SMTP_OAUTH_TOKEN_URL", Needs: []string{"SMTP_HOST"}, Compare: Never,
			Meaning: "Where tokens for XOAUTH2 come from, in place of a password."},
		{Name: "SMTP_OAUTH_CLIENT_ID", Needs: []string{"SMTP_HOST"}, Compare: Never, Meaning: "The application that asks for them."},
		{Name: "SMTP_OAUTH_CLIENT_SECRET", Needs: []string{"SMTP_HOST"}, Compare: Never, Meaning: "Its secret."},
		{Name: "SMTP_OAUTH_SCOPE", Needs: []string{"SMTP_HOST"}, Compare: Never, Meaning: "The scopes for client credentials, separated by spaces."},
		{Name: "SMTP_OAUTH_REFRESH_TOKEN", Needs: []string{"SMTP_HOST"}, Compare: Never,
			Meaning: "A refresh token, to use that grant instead of client credentials."},
		{Name: "SMTP_FROM", Needs: []string{"SMTP_HOST"}, Compare: Never, Meaning: "The sender of all mails."},
		{Name: "STRIPE_API_BASE", Needs: []string{"STRIPE_SECRET_KEY"}, Meaning: "Another address for Stripe's API, for tests."},
		{Name: "COFFER_PROXY", Compare: Never,
			Meaning: "The [proxy](../operate/network.md#through-a-proxy) of all outgoing HTTP calls, with its credentials."},
		{Name: "COFFER_NO_PROXY", Needs: []string{"COFFER_PROXY"}, Compare: Never, Meaning: "The targets that are called without it."},
		{Name: "COFFER_PROXY_BY_NAME", Needs: []string{"COFFER_PROXY"}, Compare: Never,
			Meaning: "1 if the proxy [resolves names](../operate/network.md#who-resolves-names)."},
	}},
	{"Single sign-on", true, []Variable{
		{Name: "COFFER_OIDC_ISSUER", Meaning: "The URL of the [identity provider](../operate/sso.md) of your staff. Without it, single sign-on is off."},
		{Name: "COFFER_OIDC_CLIENT_ID", Needs: []string{"COFFER_OIDC_ISSUER"}, Meaning: "The id under which Coffer is registered there."},
		{Name: "COFFER_OIDC_CLIENT_SECRET", Needs: []string{"COFFER_OIDC_ISSUER"}, Meaning: "Its secret."},
		{Name: "COFFER_OIDC_ROLES", Needs: []string{"COFFER_OIDC_ISSUER"},
			Meaning: "[Which group gives which role](../operate/sso.md#groups-and-roles), as `group=role,…`."},
		{Name: "COFFER_OIDC_GROUPS_CLAIM", Needs: []string{"COFFER_OIDC_ISSUER"}, Meaning: "The claim that lists the groups, `groups` by default."},
		{Name: "COFFER_OIDC_SCOPES", Needs: []string{"COFFER_OIDC_ISSUER"},
			Meaning: "The scopes to ask for beside `openid`. By default `profile`, `email`, and `groups` if the provider has it."},
		{Name: "COFFER_OIDC_MFA_ACR", Needs: []string{"COFFER_OIDC_ISSUER"},
			Meaning: "The values of `acr` that show a [second factor](../operate/sso.md#second-factor)."},
	}},
	{"The offsite store and the key service", true, []Variable{
		{Name: "AWS_ACCESS_KEY_ID", Compare: Never, Meaning: "The access key for an [offsite store in S3](../operate/offsite-s3.md#credentials)."},
		{Name: "AWS_SECRET_ACCESS_KEY", Compare: Never, Meaning: "Its secret."},
		{Name: "AWS_SESSION_TOKEN", Compare: Never, Meaning: "Its session token, if it has one."},
		{Name: "COFFER_TRANSIT_TOKEN", Compare: Never, Meaning: "The token for the [key service](../operate/keys.md#a-key-service)."},
	}},
	{"Others", false, []Variable{
		{Name: "COFFER_TRANSIT_URL", Compare: Never, Meaning: "The transit engine of the key service, such as `https://HOST/v1/transit`."},
		{Name: "COFFER_TRANSIT_CA_FILE", Compare: Never, Meaning: "The certificate authorities of that service, in place of the system's."},
		{Name: "NODE_ENV", Compare: Never,
			Meaning: "The mode, `development` or `production`, if `COFFER_MODE` is not set. It overrides the choice of `dev` or `serve`."},
		{Name: "PORT", Compare: Never, Meaning: "The port of the public API on 127.0.0.1, if no address is given."},
	}},
}

// All lists the variables of all groups.
func All() (all []Variable) {
	for _, group := range Groups {
		all = append(all, group.Variables...)
	}
	return all
}

// For lists the variables of a node that serves the named APIs.
func For(surfaces []string) []Variable {
	return slices.DeleteFunc(All(), func(v Variable) bool { return v.Surface != "" && !slices.Contains(surfaces, v.Surface) })
}

// FromFiles lists the variables of all groups that are FromFile.
func FromFiles() (found []Variable) {
	for _, group := range Groups {
		if group.FromFile {
			found = append(found, group.Variables...)
		}
	}
	return found
}
