package oidc

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"

	"golang.org/x/oauth2"

	"coffer/http/api/egress"
)

// Failure says why the provider's word is not taken. Its texts hold no token and nothing about a person.
type Failure struct {
	Down   bool   // the provider has not answered as one; otherwise its answer is refused
	Reason string // a sentence for whoever signs in
	Detail string // for the log; may be empty
}

func (f *Failure) Error() string { return f.Reason }

// maxDetail bounds a Detail, in which the library may quote a public document of the provider.
const maxDetail = 300

func refused(reason string, cause error) *Failure {
	f := &Failure{Reason: reason}
	if cause != nil {
		f.Detail = fmt.Sprintf("%.*s", maxDetail, cause)
	}
	return f
}

// down names what could not be fetched. The cause is left out, because it may quote the answer.
func down(what string, cause error) *Failure {
	why := "the response cannot be used"
	_, unreached := errors.AsType[*url.Error](cause)
	switch status := statusOf(cause); {
	case status != 0:
		why = statusError(status).Error()
	case unreached:
		why = egress.Reason(cause)
	}
	return &Failure{Down: true, Reason: fmt.Sprintf("Its %s could not be fetched: %s.", what, why)}
}

// statusError is an answer of the provider that has another status than 200.
type statusError int

func (s statusError) Error() string { return fmt.Sprint("status ", int(s)) }

// statusOf is the status with which a call has failed, or 0 if it has failed otherwise.
func statusOf(err error) int {
	answer, ofTokens := errors.AsType[*oauth2.RetrieveError](err)
	if ofTokens {
		return answer.Response.StatusCode
	}
	status, _ := errors.AsType[statusError](err)
	return int(status)
}

// declined tells a call that the provider has refused from one that an outage or overload has stopped.
func declined(err error) bool {
	status := statusOf(err)
	passing := status == http.StatusRequestTimeout || status == http.StatusTooManyRequests
	return status != 0 && status < http.StatusInternalServerError && !passing
}

var (
	errorCodes = regexp.MustCompile(`^[a-z_]{1,60}$`)
	// vendorCodes are the numbers by which Entra ID and AD FS tell the causes of one error code apart.
	vendorCodes = regexp.MustCompile(`^(AADSTS|MSIS)\d{4,9}\b`)
)

// errorCode names an error of OAuth, or is empty. Free text is neither shown nor logged, since it may name the person.
func errorCode(code, description string) string {
	if !errorCodes.MatchString(code) {
		return ""
	}
	vendor := vendorCodes.FindString(description)
	if vendor == "" {
		return code
	}
	return code + " (" + vendor + ")"
}

// scopeAdvice follows invalid_scope. A provider may publish a scope that it grants only to other clients.
const scopeAdvice = " An operator has to grant Coffer's scopes there, or list the granted ones in " + scopesVariable + "."

// notAuthorized explains a callback that brings no code.
func notAuthorized(query url.Values) *Failure {
	code := errorCode(query.Get("error"), query.Get("error_description"))
	if code == "" {
		return refused("The identity provider has not signed you in.", nil)
	}
	switch query.Get("error") {
	case "server_error", "temporarily_unavailable":
		return &Failure{Down: true, Reason: "It has answered " + code + "."}
	case "invalid_scope":
		return refused("The identity provider has refused a scope: "+code+"."+scopeAdvice, nil)
	}
	return refused("The identity provider has not signed you in: "+code+".", nil)
}

// notRedeemed explains why the token endpoint has given no tokens.
func notRedeemed(err error) *Failure {
	answer, answered := errors.AsType[*oauth2.RetrieveError](err)
	if !answered || !declined(err) {
		return down("tokens", err)
	}
	code := errorCode(answer.ErrorCode, answer.ErrorDescription)
	if code == "" {
		code = statusError(answer.Response.StatusCode).Error()
	}
	switch answer.ErrorCode {
	case "invalid_grant":
		return refused("The identity provider has refused the code of this sign-in: "+code+".", nil)
	case "invalid_client", "unauthorized_client":
		return refused(fmt.Sprintf("The identity provider has refused Coffer as its client: %s. An operator has to check %s and %s.", code, clientVariable, secretVariable), nil)
	case "invalid_scope":
		return refused("The identity provider has refused a scope: "+code+"."+scopeAdvice, nil)
	}
	return refused("The identity provider has given Coffer no tokens: "+code+".", nil)
}
