// Package cms is published texts, for their readers and their editors (contract, section 10).
package cms

import (
	"net/http"
	"slices"

	"coffer/fsm/product/virtuoz/content"
	"coffer/fsm/product/virtuoz/platform"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
)

type area struct {
	api.Services
	rendered *cache
}

var words = api.Codes{
	content.ErrNoDocument.Code: wire.NotFound,
	content.ErrUnlistable.Code: wire.ValidationFailed,
	content.ErrSavedSince.Code: wire.VersionConflict,
	content.ErrVariables.Code:  {Status: http.StatusBadRequest, Code: content.ErrVariables.Code, Message: "Some variables of the template have no value. Send a value for each of them."},
}

// New makes the area.
func New(s api.Services) []api.Area {
	a := area{s, newCache()}
	return []api.Area{wire.Area("cms", "Published texts", words, slices.Concat(
		a.readerRoutes(), a.mailRoutes(), utilityRoutes(),
		desk[legalContent]{s, content.Legal}.routes(), desk[helpContent]{s, content.Help}.routes(),
		desk[emailContent]{s, content.Email}.routes(), desk[landingContent]{s, content.Landing}.routes(),
	)...), a.helpCentre()}
}

// language is embedded in a body that may choose one.
type language struct {
	Locale *string `json:"locale" doc:"Such as tr or tr-TR; by default the language of the request"`
}

// Check refuses what is no locale.
func (l *language) Check() *api.Violation {
	if l.Locale != nil && platform.Canonical(*l.Locale) == "" {
		return &api.Violation{Field: "locale", Reason: "must be a locale such as tr or tr-TR"}
	}
	return nil
}

// locales are those to look in, in order.
func (l language) locales(c *api.Call) []string {
	if l.Locale != nil {
		return platform.Fallbacks(*l.Locale)
	}
	return platform.Fallbacks(wire.Locales(c.Request())...)
}

// given is an optional member, or zero.
func given[T any](optional *T) (value T) {
	if optional != nil {
		value = *optional
	}
	return value
}
