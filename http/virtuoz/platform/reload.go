package platform

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/product/virtuoz/platform"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

var words = api.Codes{
	platform.ErrNoKeys.Code:    wire.NotConfigured,
	platform.ErrSignature.Code: wire.SignatureInvalid,
	platform.ErrNonceUsed.Code: wire.AlreadyExists,
	platform.ErrBody.Code:      wire.ValidationFailed,
	platform.ErrMember.Code:    {Status: http.StatusBadRequest, Code: api.CodeUnknownField, Message: "The payload has a field that this endpoint does not know."},
	platform.ErrOldPolicy.Code: wire.VersionConflict,
}

func (a area) reloadRoutes() []api.Route {
	return []api.Route{
		api.Post("/auth/rbac-cache/invalidate", a.invalidate, api.Spec{
			Summary: "Raise the epoch of roles", Description: "Roles are read from the state at each request, so nothing can be stale; the call is recorded.",
			Permission: rbac.OperatePlatform, Rejections: platform.RaiseEpoch.Rejects,
		}),
		api.Post("/auth/i18n/reload", a.reloadTexts, api.Spec{
			Summary: "Load translated texts", Auth: api.Public, Rejections: platform.ReloadTexts.Rejects,
			Description: "Purpose `i18n.reload`. Body: `bundles` (locale to key to text), `mode` (`merge`, or `replace` for all locales), `source` (`inline`). " +
				"The key `error.<code>` words that error; `{name}` stands for one of its details.",
		}),
		api.Post("/auth/readiness-policy/reload", a.reloadPolicy, api.Spec{
			Summary: "Say what readiness requires", Auth: api.Public, Rejections: platform.ReloadPolicy.Rejects,
			Description: "Purpose `readiness_policy.reload`. Body: a higher `version`, and `required`, a list of `disk`, `ledger`, `mail`, `machine`.",
		}),
	}
}

type invalidation struct {
	Reason *string `json:"reason" validate:"min=1,max=500"`
}

type epoch struct {
	Epoch int64    `json:"rbac_epoch"`
	At    api.Time `json:"invalidated_at"`
}

func (a area) invalidate(c *api.Call, in invalidation) (epoch, error) {
	var asked platform.Invalidation
	if in.Reason != nil {
		asked.Reason = a.Personal.Reason(c, *in.Reason)
	}
	s, err := platform.RaiseEpoch.Submit(c, a.Proposer, asked)
	return epoch{s.Epoch, api.Time(s.UpdatedAt)}, err
}

// signed has no rules: whatever is missing, the signature does not hold.
type signed struct {
	Key       string `json:"key_id" doc:"One of VIRTUOZ_OPERATOR_KEYS"`
	Algorithm string `json:"algorithm" doc:"Ed25519"`
	Payload   string `json:"payload" doc:"JSON in base64url without padding: purpose, audience, issued_at, expires_at (within 5 minutes), nonce, body"`
	Signature string `json:"signature" doc:"In base64url, over three lines: virtuoz-operator-v1, the purpose, the payload as sent"`
}

type bundle struct {
	Version int64    `json:"bundle_version"`
	Locales []string `json:"locales"`
}

func (a area) reloadTexts(c *api.Call, in signed) (bundle, error) {
	s, err := a.reload(c, platform.ReloadTexts, platform.TextsPurpose, platform.Signed(in))
	return bundle{s.Bundle, s.Locales}, err
}

type policy struct {
	Version  int64    `json:"policy_version"`
	Required []string `json:"required"`
}

func (a area) reloadPolicy(c *api.Call, in signed) (policy, error) {
	s, err := a.reload(c, platform.ReloadPolicy, platform.PolicyPurpose, platform.Signed(in))
	return policy{s.Policy, s.Required}, err
}

// reload takes to the log only what an operator has signed.
func (a area) reload(c *api.Call, command fsm.Command[platform.Signed, platform.State], purpose string, in platform.Signed) (platform.State, error) {
	err := c.Read(func(v *store.View) error {
		_, err := in.Verify(v, purpose, store.TimeOf(c.Time()))
		return err
	})
	if err != nil {
		return platform.State{}, err
	}
	return command.Submit(c, a.Proposer, in)
}
