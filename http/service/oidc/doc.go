// Package oidc is the client of the bank's identity provider: OpenID Connect's code flow with
// PKCE, and its back-channel logout. It verifies what the provider says and stores nothing.
//
// The redirect URI begins with PUBLIC_BACKEND_URL, or else with FRONTEND_URL or the host of the request. If a person's groups
// cannot be fetched, the sign-in fails, and their roles and sessions stay as they are. A logout token needs jti, exp, and an iat
// from the last 15 minutes.
//
// If a sign-in leaves a person without a role on an API, their sessions on that API end at once. Until a person who has left
// tries to sign in or is suspended, their pending requests can still be approved. The node logs a refused sign-in with the
// reason, and with nothing about the person.
//
// The UserInfo endpoint of AD FS names no groups, so they must be in the ID token. At Entra ID, the optional claims amr and
// auth_time can also be added under optionalClaims.idToken in the application's manifest.
//
// # The second factor
//
// An ID token shows a second factor in one of these ways:
//
//   - Its amr has mfa.
//   - Its amr has methods of two kinds. The kinds are known (pwd, pin), owned (otp, hwk, swk, sc, sms, tel) and biometric (fpt,
//     face, iris, retina, vbm).
//   - Its acr is one of COFFER_OIDC_MFA_ACR. Coffer also asks for those values in acr_values.
//   - That variable is empty, and its acr is mfa, phr, phrh, urn:okta:loa:2fa:any, https://refeds.org/profile/mfa, or
//     http://schemas.openid.net/pape/policies/2007/06/multi-factor with or without the ending -physical.
//
// Some actions of VirtuOZ need an auth_time from the last 5 minutes. If it is older, Coffer sends the person through the provider
// again with max_age=0.
//
// # E-mail addresses
//
// To recognise one person behind two accounts, Coffer compares all addresses that the provider has ever sent for the person,
// except those sent with email_verified set to false.
package oidc
