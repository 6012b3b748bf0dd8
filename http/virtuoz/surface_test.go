package virtuoz

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
)

// who is that column of the contract. A party to a contract is a customer.
var who = map[string]string{
	"GET /health":                                       "public",
	"GET /help":                                         "public",
	"GET /help/{slug}":                                  "public",
	"GET /help-files/style.css":                         "public",
	"GET /help-files/dom.js":                            "public",
	"GET /help-files/tickets.js":                        "public",
	"GET /readiness":                                    "public",
	"GET status":                                        "public",
	"GET openapi.json":                                  "public",
	"GET openapi-ui.json":                               "public",
	"GET notifications/stream":                          "customer; support, editor, compliance, operator",
	"POST auth/register":                                "public",
	"POST auth/login":                                   "public",
	"POST auth/refresh":                                 "public",
	"POST auth/logout":                                  "user",
	"POST auth/logout-all":                              "user",
	"GET auth/sessions":                                 "user",
	"POST auth/sessions/{session_id}/revoke":            "user",
	"POST auth/mfa/enroll":                              "user",
	"POST auth/mfa/verify":                              "user",
	"POST auth/mfa/disable":                             "user",
	"POST auth/password/forgot":                         "public",
	"POST auth/password/reset":                          "public",
	"POST auth/password/change":                         "user",
	"POST auth/email/verify":                            "user",
	"POST auth/rbac-cache/invalidate":                   "operator",
	"POST auth/i18n/reload":                             "public",
	"POST auth/readiness-policy/reload":                 "public",
	"GET me":                                            "user",
	"POST me/kyc":                                       "customer",
	"GET wallet/balances":                               "customer",
	"GET wallet/activity":                               "customer; support, compliance, operator",
	"POST wallet/payouts":                               "customer (2F)",
	"GET wallet/payouts":                                "customer; support, compliance, operator",
	"POST escrow":                                       "customer",
	"GET escrow/contracts":                              "customer",
	"GET escrow/contracts/{escrow_id}":                  "customer; support, compliance, operator",
	"GET escrow/contracts/{escrow_id}/history":          "customer; support, compliance, operator",
	"POST escrow/{escrow_id}/fund":                      "customer",
	"POST escrow/{escrow_id}/release":                   "customer",
	"POST escrow/{escrow_id}/cancel":                    "customer",
	"POST escrow/{escrow_id}/dispute":                   "customer",
	"POST escrow/{escrow_id}/dispute/evidence":          "customer; compliance",
	"GET escrow/{escrow_id}/dispute/evidence":           "customer; support, compliance, operator",
	"GET escrow/{escrow_id}/dispute/evidence/{file_id}": "customer; support, compliance, operator",
	"POST escrow/{escrow_id}/dispute/evidence/{file_id}/delete": "customer; compliance",
	"POST escrow/{escrow_id}/dispute/resolve":                   "compliance (2F); customer",
	"POST escrow/{escrow_id}/dispute/reject":                    "compliance (2F); customer",
	"POST platform/crypto/address/allocate":                     "customer; operator",
	"POST platform/crypto/withdrawals/request":                  "customer (2F)",
	"GET platform/crypto/withdrawals":                           "customer; support, compliance, operator; machine",
	"GET platform/crypto/withdrawals/{withdrawal_id}":           "customer; support, compliance, operator; machine",
	"POST platform/crypto/withdrawals/{withdrawal_id}/sign":     "compliance, operator (2F)",
	"POST platform/crypto/withdrawals/{withdrawal_id}/rollback": "customer; compliance, operator (2F)",
	"POST platform/crypto/scanner/ingest":                       "machine",
	"GET cms/legal/{slug}":                                      "public",
	"GET cms/help":                                              "public",
	"GET cms/help/{slug}":                                       "public",
	"GET cms/landing/{slug}":                                    "public",
	"POST cms/email/{slug}/preview":                             "editor, operator",
	"POST cms/email/{slug}/test-send":                           "editor, operator",
	"GET admin/cms/legal":                                       "editor, compliance, operator",
	"POST admin/cms/legal/draft":                                "editor, compliance",
	"POST admin/cms/legal/transition":                           "editor, compliance",
	"POST admin/cms/legal/publish":                              "compliance",
	"POST admin/cms/legal/rollback":                             "compliance",
	"GET admin/cms/help":                                        "editor, compliance, operator",
	"POST admin/cms/help/draft":                                 "editor, operator",
	"POST admin/cms/help/transition":                            "editor, operator",
	"POST admin/cms/help/publish":                               "operator",
	"POST admin/cms/help/rollback":                              "operator",
	"GET admin/cms/email":                                       "editor, compliance, operator",
	"POST admin/cms/email/draft":                                "editor, operator",
	"POST admin/cms/email/transition":                           "editor, operator",
	"POST admin/cms/email/publish":                              "operator",
	"POST admin/cms/email/rollback":                             "operator",
	"GET admin/cms/landing":                                     "editor, compliance, operator",
	"POST admin/cms/landing/draft":                              "editor, operator",
	"POST admin/cms/landing/transition":                         "editor, operator",
	"POST admin/cms/landing/publish":                            "operator",
	"POST admin/cms/landing/rollback":                           "operator",
	"POST platform/cms/workflow/next-status":                    "editor, compliance, operator",
	"POST platform/i18n/message":                                "support, editor, compliance, operator, auditor",
	"POST compliance/reports":                                   "compliance",
	"GET compliance/reports/{jurisdiction}":                     "compliance",
	"POST compliance/travel-rule":                               "compliance",
	"GET compliance/travel-rule/recent":                         "compliance",
	"GET admin/users":                                           "support, compliance, operator",
	"GET admin/users/{user_id}":                                 "support, compliance, operator",
	"POST admin/users/{user_id}/role":                           "admin (2F)",
	"POST admin/users/{user_id}/status":                         "compliance, operator (2F)",
	"POST admin/users/{user_id}/mfa-reset":                      "compliance (2F)",
	"POST helpdesk/tickets":                                     "customer; support, editor, compliance, operator, auditor",
	"GET helpdesk/tickets":                                      "customer; support, editor, compliance, operator, auditor",
	"GET helpdesk/tickets/{ticket_id}":                          "customer; support, editor, compliance, operator, auditor",
	"POST helpdesk/tickets/{ticket_id}/comments":                "customer; support, editor, compliance, operator, auditor",
	"POST helpdesk/tickets/{ticket_id}/internal-notes":          "support, compliance, operator",
	"POST helpdesk/tickets/{ticket_id}/context-links":           "support, compliance, operator",
	"POST platform/helpdesk/sla":                                "support, operator",
	"POST platform/storage/shard-path":                          "operator",
	"GET admin/kyc/queue":                                       "compliance",
	"GET admin/kyc/{user_id}":                                   "compliance",
	"GET admin/kyc/{user_id}/files/{file_id}":                   "compliance",
	"POST admin/kyc/{user_id}/decision":                         "compliance",
	"GET admin/transactions":                                    "compliance, operator",
	"POST admin/transactions":                                   "operator (2F)",
	"GET admin/transactions/{tx_id}":                            "compliance, operator",
	"POST admin/transactions/{tx_id}/flag":                      "compliance, operator",
	"POST admin/transactions/{tx_id}/resolve":                   "compliance, operator (2F)",
	"POST admin/transactions/{tx_id}/own-money":                 "operator (2F)",
	"POST admin/transactions/{tx_id}/reconcile":                 "operator",
	"GET admin/compliance/reports/{report_id}/export":           "compliance",
	"GET compliance/travel-rule/{transfer_id}/ivms101":          "compliance",
	"GET admin/compliance/reports":                              "compliance",
	"GET admin/escrow/contracts":                                "support, compliance, operator",
	"GET admin/events/export/{aggregate_type}/{aggregate_id}":   "compliance",
	"POST admin/events/replay/{aggregate_type}/{aggregate_id}":  "operator",
}

// callers says of everybody who may call whether they need a fresh second factor.
type callers map[string]bool

// promised reads a cell of the column, with the rules for auditors and administrators.
func promised(route, cell string) callers {
	all := callers{}
	for group := range strings.SplitSeq(cell, "; ") {
		roles, fresh := strings.CutSuffix(group, " (2F)")
		for role := range strings.SplitSeq(roles, ", ") {
			if all[role] = fresh; role == "public" || role == "user" || role == "machine" || role == rbac.Customer {
				continue
			}
			if all[rbac.Admin] = fresh; strings.HasPrefix(route, "GET ") {
				all[rbac.Auditor] = false
			}
		}
	}
	return all
}

func admitted(spec api.Spec) callers {
	p, asked := spec.Permission.(*rbac.Permission)
	switch {
	case spec.Auth.Public():
		return callers{"public": false}
	case slices.Equal(spec.Auth.Schemes(), wire.Machine.Schemes()):
		return callers{"machine": false}
	case !asked:
		return callers{"user": false}
	}
	all := callers{}
	if slices.Contains(spec.Auth.Schemes(), wire.MachineScheme) {
		all["machine"] = false
	}
	for _, role := range p.Roles {
		all[role] = false
	}
	for _, role := range p.StepUp {
		all[role] = true
	}
	return all
}

func TestTheTableOfRolesGivesEveryRouteTheCallersOfTheContract(t *testing.T) {
	left, used := maps.Clone(who), map[api.Permission]bool{}
	for _, area := range New(api.Services{Secret: func(string) string { return strings.Repeat("k", 32) }}).Areas {
		for _, route := range area.Routes {
			name := route.Method + " " + strings.TrimPrefix(area.Prefix+route.Pattern, wire.Prefix+"/")
			if diff := cmp.Diff(promised(name, who[name]), admitted(route.Spec)); diff != "" {
				t.Errorf("%s (-contract +table):\n%s", name, diff)
			}
			used[route.Spec.Permission] = true
			delete(left, name)
		}
	}
	for name := range left {
		t.Errorf("nothing answers %s", name)
	}
	for _, p := range rbac.All() {
		if !used[p] {
			t.Errorf("no route asks for %s", p.Name)
		}
	}
}
