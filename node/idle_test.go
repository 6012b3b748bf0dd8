package node

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestTheCheckNamesEveryVariableThatHasNoEffect(t *testing.T) {
	const dualControl = "COFFER_DUAL_CONTROL has no effect here, because only an operator's command can change dual control. To change it, run coffer settings set COFFER_DUAL_CONTROL "
	for given, want := range map[string][]string{
		"COFFER_DUAL_CONTROL=1":                         {dualControl + "1"},
		"COFFER_DUAL_CONTROL=0":                         {dualControl + "0"},
		"SMTP_FROM=a@example.org SMTP_PASS=hidden":      {"SMTP_PASS has no effect without SMTP_HOST", "SMTP_FROM has no effect without SMTP_HOST"},
		"SMTP_HOST=mail SMTP_PASS=hidden":               {"SMTP_PASS has no effect without SMTP_USER"},
		"SMTP_HOST=mail SMTP_USER=ann SMTP_PASS=hidden": nil,
		"COFFER_NO_PROXY=example.org":                   {"COFFER_NO_PROXY has no effect without COFFER_PROXY"},
		"COFFER_OIDC_MFA_ACR=gold":                      {"COFFER_OIDC_MFA_ACR has no effect without COFFER_OIDC_ISSUER"},
		"QPAYNET_STRIPE_WEBHOOK_SECRET=hidden":          {"QPAYNET_STRIPE_WEBHOOK_SECRET has no effect without STRIPE_SECRET_KEY"},
		"STRIPE_SECRET_KEY=pk_live_hidden":              {"STRIPE_SECRET_KEY has no effect, because it is a publishable key: use one that begins with sk_ or rk_"},
		"STRIPE_SECRET_KEY=rk_live_hidden":              nil,
		"COFFER_LINK_SSH_KEY=hidden":                    {"COFFER_LINK_SSH_KEY has no effect without COFFER_LINK_DIR"},
		"VEILNETX_SALT=one SHARD_HMAC_SECRET=other":     {"SHARD_HMAC_SECRET has no effect, because VEILNETX_SALT is set"},
		"COFFER_BACKUP_KEEP=3":                          {"COFFER_BACKUP_KEEP has no effect without COFFER_BACKUP_DIR"},
		"AEVION_ENV=production NODE_ENV=development":    {"NODE_ENV has no effect, because AEVION_ENV is set"},
		"AEVION_ENV=production NODE_ENV=production":     nil,
		"COFFER_HTTP_ADDR=127.0.0.1:1 PORT=2":           {"PORT has no effect, because COFFER_HTTP_ADDR is set"},
		"AUTH_JWT_SECRET=hidden AUTH_JWT_SECRET_FILE=f": {"AUTH_JWT_SECRET_FILE has no effect, because AUTH_JWT_SECRET is set"},
	} {
		variables := map[string]string{}
		for pair := range strings.FieldsSeq(given) {
			name, value, _ := strings.Cut(pair, "=")
			variables[name] = value
		}
		c := Config{DataDir: t.TempDir(), HTTPAddr: defaultAddress}
		review := c.Review(func(name string) (string, bool) {
			text, set := variables[name]
			return text, set
		})
		got := slices.DeleteFunc(review.Lacks, func(line string) bool { return !strings.Contains(line, "has no effect") })
		if diff := cmp.Diff(strings.Join(want, "\n"), strings.Join(got, "\n")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", given, diff)
		}
	}
}
