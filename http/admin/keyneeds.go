package admin

import "coffer/http/api"

// NoKey is the Key of a need that is about files in clear.
const NoKey = "none"

// KeyNeed is something current that the data key in use does not open alone.
type KeyNeed struct {
	Key  string `json:"key,omitempty" doc:"Fingerprint of the key that it needs, or none for files in clear. Without it, any retired key may be needed"`
	Text string `json:"text"`
}

// KeyNeeds lists what has to end before a retired data key may be destroyed.
type KeyNeeds struct {
	InUse string    `json:"inUse" doc:"Fingerprint of the data key in use"`
	Needs []KeyNeed `json:"needs"`
}

// Of returns the texts of the needs that keep one retired key.
func (k KeyNeeds) Of(fingerprint string) (texts []string) {
	for _, need := range k.Needs {
		if need.Key == "" || need.Key == fingerprint {
			texts = append(texts, need.Text)
		}
	}
	return texts
}

func (a *area) keyNeedsRoute() api.Route {
	return api.Get("/keys/needs", func(c *api.Call, _ api.Empty) (KeyNeeds, error) { return a.KeyNeeds(c.Context) },
		api.Spec{Summary: "What still needs a retired data key", Auth: api.Require(operator), Version: 7})
}
