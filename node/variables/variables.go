package variables

// Variable is one that a node reads, and that is neither a flag nor a setting.
type Variable struct {
	Name    string
	Meaning string // in Markdown, with links that start from docs/reference
}

// Group is one table of docs/reference/variables.md.
type Group struct {
	Heading   string
	FromFile  bool // NAME_FILE may name a file with the value, which may be a secret
	Variables []Variable
}

// Groups lists the variables that are neither flags nor settings. Any other name is reported as
// unknown, and docs/reference/variables.md is generated from this list.
var Groups = []Group{
	{"Secrets", true, []Variable{
		{"AUTH_JWT_SECRET", "Signs session tokens. [Required](../operate/keys.md) in production."},
		{"VEILNETX_SALT", "The key of the hash chain. Required in production."},
		{"SHARD_HMAC_SECRET", "An older name of `VEILNETX_SALT`."},
		{"COFFER_DATA_KEY", "Encrypts personal data. Required in production."},
		{"QPAYNET_ENCRYPTION_KEY", "An older name of `COFFER_DATA_KEY`."},
		{"COFFER_LOG_KEY", "[Signs checkpoints](../operate/checkpoints.md#keys), in place of `secrets/log.key`."},
		{"COFFER_SNAPSHOT_KEY", "Signs exports for auditors, in place of `secrets/snapshot.key`."},
		{"ZTIDE_SERVICE_KEY", "The credential of a service that reports reputation events to AEVION."},
		{"QASH_ADMIN_TOKEN", "The [tokens of Qash's staff](../api/qash.md#staff-admit-a-partner)."},
		{"VAULTSPAY_CLIENT_ID", "The credential of the first VaultsPay app. Without it, card issuing is off."},
		{"VAULTSPAY_CLIENT_SECRET", "The secret of that credential."},
		{"VIRTUOZ_SERVICE_KEY", "The credential of the [signer](../api/virtuoz-signer.md) for crypto custody."},
		{"COFFER_CHAIN_KEY", "The [master keys of hot wallets](../operate/keys.md#keys-of-hot-wallets). Without it, MyPayVerse is off."},
		{"COFFER_LINK_SSH_KEY", "The private SSH key of the [links to banks](../operate/bank-link.md)."},
		{"COFFER_LINK_PGP_KEY", "Their private OpenPGP key."},
		{"STRIPE_SECRET_KEY", "The API key for [top-ups by card](../operate/payments.md#by-card)."},
		{"QPAYNET_STRIPE_WEBHOOK_SECRET", "The signing secret of Stripe's events."},
	}},
	{"Mail, Stripe and the proxy", true, []Variable{
		{"SMTP_HOST", "The [mail server](../operate/mail.md). Without it, production sends no mail."},
		{"SMTP_PORT", "Its port, 587 by default."},
		{"SMTP_TLS", "`implicit` or `starttls`. By default the first on port 465, and the second elsewhere."},
		{"SMTP_USER", "The user name for that server."},
		{"SMTP_PASS", "The password for that server."},
		{"SMTP_AUTH", "The [mechanism of the login](../operate/mail.md#logging-in). By default PLAIN or LOGIN."},
		{"SMTP_OAUTH_TOKEN_URL", "Where tokens for XOAUTH2 come from, in place of a password."},
		{"SMTP_OAUTH_CLIENT_ID", "The application that asks for them."},
		{"SMTP_OAUTH_CLIENT_SECRET", "Its secret."},
		{"SMTP_OAUTH_SCOPE", "The scopes for client credentials, separated by spaces."},
		{"SMTP_OAUTH_REFRESH_TOKEN", "A refresh token, to use that grant instead of client credentials."},
		{"SMTP_FROM", "The sender of all mails."},
		{"STRIPE_API_BASE", "Another address for Stripe's API, for tests."},
		{"COFFER_PROXY", "The [proxy](../operate/network.md#through-a-proxy) of all outgoing HTTP calls, with its credentials."},
		{"COFFER_NO_PROXY", "The targets that are called without it."},
		{"COFFER_PROXY_BY_NAME", "1 if the proxy [resolves names](../operate/network.md#who-resolves-names)."},
	}},
	{"Single sign-on", true, []Variable{
		{"COFFER_OIDC_ISSUER", "The URL of the [identity provider](../operate/sso.md) of your staff. Without it, single sign-on is off."},
		{"COFFER_OIDC_CLIENT_ID", "The id under which Coffer is registered there."},
		{"COFFER_OIDC_CLIENT_SECRET", "Its secret."},
		{"COFFER_OIDC_ROLES", "[Which group gives which role](../operate/sso.md#groups-and-roles), as `group=role,…`."},
		{"COFFER_OIDC_GROUPS_CLAIM", "The claim that lists the groups, `groups` by default."},
		{"COFFER_OIDC_SCOPES", "The scopes to ask for beside `openid`. By default `profile`, `email`, and `groups` if the provider has it."},
		{"COFFER_OIDC_MFA_ACR", "The values of `acr` that show a [second factor](../operate/sso.md#second-factor)."},
	}},
	{"The offsite store and the key service", true, []Variable{
		{"AWS_ACCESS_KEY_ID", "The access key for an [offsite store in S3](../operate/offsite-s3.md#credentials)."},
		{"AWS_SECRET_ACCESS_KEY", "Its secret."},
		{"AWS_SESSION_TOKEN", "Its session token, if it has one."},
		{"COFFER_TRANSIT_TOKEN", "The token for the [key service](../operate/keys.md#a-key-service)."},
	}},
	{"Others", false, []Variable{
		{"COFFER_TRANSIT_URL", "The transit engine of the key service, such as `https://HOST/v1/transit`."},
		{"COFFER_TRANSIT_CA_FILE", "The certificate authorities of that service, in place of the system's."},
		{"NODE_ENV", "The mode, `development` or `production`, if `AEVION_ENV` is not set. It overrides the choice of `dev` or `serve`."},
		{"PORT", "The port of the public API on 127.0.0.1, if no address is given."},
	}},
}

// FromFiles lists the variables of all groups that are FromFile.
func FromFiles() (names []string) {
	for _, group := range Groups {
		for _, v := range group.Variables {
			if group.FromFile {
				names = append(names, v.Name)
			}
		}
	}
	return names
}
