package ledger

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/egress"
	"coffer/store"
)

const (
	secretPrefix  = "whsec_"
	webhookPrefix = "whk_"
)

// webhooks encodes and signs events as the Standard Webhooks specification says.
var webhooks = api.Webhooks{
	Types: book.EventNames[:],
	Write: func(l api.Letter) ([]byte, error) { return binding.AppendJSON(nil, l.Data) },
	Sign: func(h http.Header, s api.Signing) {
		timestamp := strconv.FormatInt(s.At.Unix(), 10)
		var signatures []string
		for _, secret := range s.Secrets {
			key, _ := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, secretPrefix)) // addWebhook has encoded it.
			mac := hmac.New(sha256.New, key)
			mac.Write([]byte(string(s.ID) + "." + timestamp + "."))
			mac.Write(s.Body)
			signatures = append(signatures, "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)))
		}
		h.Set("Webhook-Id", string(s.ID))
		h.Set("Webhook-Timestamp", timestamp)
		h.Set("Webhook-Signature", strings.Join(signatures, " "))
	},
}

func (a *area) webhookRoutes() []api.Route {
	return []api.Route{
		api.Post("/webhooks", a.addWebhook, api.Spec{
			Summary: "Have all later events sent to a URL", Operation: "addWebhook",
			Description: "They are signed as Standard Webhooks, and may arrive in any order or twice. " +
				"party.updated and screening.updated are among them only if this key also has the scope screening.",
			Status: http.StatusCreated, Rejections: fsm.Rejections{fsm.ErrNotPermitted, outbox.ErrTooMany},
		}),
		api.Get("/webhooks", a.listWebhooks, api.Spec{Summary: "List the webhooks", Operation: "listWebhooks"}),
		api.Delete("/webhooks/{id}", a.removeWebhook, api.Spec{
			Summary: "End a webhook, and drop what waits for it", Operation: "removeWebhook", Status: http.StatusNoContent, Rejections: outbox.RemoveEndpoint.Rejects,
		}),
	}
}

type webhookRequest struct {
	URL string `json:"url" validate:"required,max=2000"`
}

type webhookView struct {
	ID        string   `json:"id"`
	URL       string   `json:"url"`
	Secret    string   `json:"secret,omitempty" doc:"Shown only by the answer that has made it, and by its repeats under the same Idempotency-Key"`
	CreatedAt api.Time `json:"createdAt"`
}

func showWebhook(s *outbox.Subscription, url string) webhookView {
	return webhookView{ID: webhookPrefix + strconv.FormatUint(s.Number, 10), URL: url, CreatedAt: api.Time(s.CreatedAt)}
}

func (a *area) addWebhook(c *api.Call, in webhookRequest) (webhookView, error) {
	if !egress.Admits(in.URL, *a.privateTargets()) {
		return webhookView{}, api.Invalid("url", "must be a public https address")
	}
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return webhookView{}, err
	}
	var random [32]byte
	_, _ = rand.Read(random[:]) // It never fails.
	secret := secretPrefix + base64.StdEncoding.EncodeToString(random[:])
	endpoint := outbox.Endpoint{Surface: book.Platform, URL: key.Seal(in.URL), Secret: key.Seal(secret)}
	v := a.Latest() // The scopes of a key never change.
	if hasScreeningScope(c, v) {
		endpoint.Events = []string{outbox.AllTypes, outbox.PartyUpdated, outbox.ScreeningUpdated}
	}
	v.Close()
	s, err := outbox.AddEndpoint.Submit(c, a.Proposer, endpoint)
	view := showWebhook(&s, in.URL)
	view.Secret = key.Text(s.Secret) // For a repeated Idempotency-Key, that is the secret of the first request.
	return view, err
}

type webhookList struct {
	Items []webhookView `json:"items"`
}

func (a *area) listWebhooks(c *api.Call, _ api.Empty) (webhookList, error) {
	out := webhookList{[]webhookView{}}
	err := c.Read(func(v *store.View) error {
		for _, s := range slices.Backward(outbox.Endpoints(v, c.Actor().Tenant)) {
			out.Items = append(out.Items, showWebhook(&s, a.Personal.In(v).Text(s.URL)))
		}
		return nil
	})
	return out, err
}

type webhookID struct {
	ID string `path:"id" validate:"max=200"`
}

func (a *area) removeWebhook(c *api.Call, in webhookID) (api.Empty, error) {
	number, _ := strconv.ParseUint(strings.TrimPrefix(in.ID, webhookPrefix), 10, 64) // No webhook has the number 0.
	_, err := outbox.RemoveEndpoint.Submit(c, a.Proposer, outbox.Endpoint{Number: number})
	if errors.Is(err, outbox.ErrNoSubscription) {
		err = unknownInPath["webhooks"]
	}
	return api.Empty{}, err
}
