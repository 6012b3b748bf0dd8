package admin

import (
	"net/url"

	"coffer/fsm/settings"
)

// unusableAlertURL returns a warning if a change gives the alert URL a value to which nothing can be sent. Every release has
// accepted such a value, so it is not refused. The warning does not quote it, because such URLs often hold a secret.
func unusableAlertURL(changes []Change) []string {
	for _, change := range changes {
		if settings.PresentName(change.Name) != settings.AlertURL.Name || change.Value == nil || *change.Value == "" {
			continue
		}
		target, err := url.Parse(*change.Value)
		if err != nil || target.Host == "" || target.Scheme != "https" && target.Scheme != "http" {
			return []string{change.Name + " is not a URL that begins with https:// or http://, so no alert will arrive. Set it to the URL of a webhook."}
		}
	}
	return nil
}
