package openapi

import (
	"fmt"
	"maps"
	"net/http"
	"reflect"
	"slices"

	"github.com/swaggest/jsonschema-go"
	"github.com/swaggest/openapi-go/openapi31"

	"coffer/http/api"
)

// addWebhooks describes each type of event that the areas of the document send.
func (d *document) addWebhooks() error {
	for _, area := range d.areas() {
		for _, event := range area.Events {
			if err := d.addWebhook(event); err != nil {
				return fmt.Errorf("event %s: %w", event.Name, err)
			}
		}
	}
	return nil
}

func (d *document) addWebhook(event api.Event) error {
	body, err := d.eventSchema(event)
	if err != nil {
		return err
	}
	request := &openapi31.RequestBody{Required: new(true), Content: map[string]openapi31.MediaType{mediaJSON: {Schema: body}}}
	replies, err := d.replies(event)
	if err != nil {
		return err
	}
	for _, kind := range event.Types {
		o := &openapi31.Operation{RequestBody: &openapi31.RequestBodyOrReference{RequestBody: request}, Responses: replies}
		o.WithID(operationID("on", kind)).WithSummary(event.Summary)
		markPublic(o) // A signature takes the place of a credential.
		d.addDescribed(o, "webhook.", d.surface.Webhooks.Headers)
		d.reflector.Spec.WithWebhooksItem(kind, openapi31.PathItemOrReference{PathItem: &openapi31.PathItem{Post: o}})
	}
	return nil
}

// eventSchema adds the body of a webhook to the components, and returns a reference to it.
func (d *document) eventSchema(event api.Event) (map[string]any, error) {
	name := event.Name + "Event"
	if d.reflector.Spec.ComponentsEns().Schemas[name] != nil {
		return nil, fmt.Errorf("there are two schemas called %s", name)
	}
	data, err := d.reflect(reflect.TypeOf(event.Data), "json", jsonschema.InterceptProp(alwaysThere))
	if err != nil {
		return nil, err
	}
	d.eventData = append(d.eventData, data.ToSchemaOrBool())
	body, err := d.reflect(reflect.TypeOf(d.surface.Webhooks.Body), "json", jsonschema.InlineRefs, jsonschema.InterceptProp(alwaysThere))
	if err != nil {
		return nil, err
	}
	types := new(jsonschema.Schema).WithType(jsonschema.String.Type())
	for _, kind := range event.Types {
		types.Enum = append(types.Enum, kind)
	}
	body.WithPropertiesItem("type", types.ToSchemaOrBool())
	if _, isNested := body.Properties["data"]; isNested {
		d.collect(name, *body.WithPropertiesItem("data", data.ToSchemaOrBool()))
	} else {
		d.collect(name, jsonschema.Schema{AllOf: []jsonschema.SchemaOrBool{body.ToSchemaOrBool(), data.ToSchemaOrBool()}})
	}
	return map[string]any{"$ref": schemas + name}, nil
}

// anyEventData types the data where a route answers with the bodies of webhooks.
func (d *document) anyEventData(body *jsonschema.Schema) {
	if data, isNested := body.Properties["data"]; isNested {
		data.TypeObject.AnyOf = d.eventData
	}
}

// replies describes what the receiver of a webhook answers.
func (d *document) replies(event api.Event) (*openapi31.Responses, error) {
	status, reply := "2XX", &openapi31.Response{Description: "The receiver has the event"}
	if event.Reply != nil {
		schema, err := d.answerSchema(reflect.TypeOf(event.Reply))
		if err != nil {
			return nil, err
		}
		status = "200"
		reply.WithDescription(http.StatusText(http.StatusOK)).WithContentItem(mediaJSON, openapi31.MediaType{Schema: schema})
	}
	return new(openapi31.Responses).WithMapOfResponseOrReferenceValuesItem(status, openapi31.ResponseOrReference{Response: reply}), nil
}

// addStreamed gives the schema of each server-sent event under x-events, because OpenAPI 3.1 has no keyword for them.
func (d *document) addStreamed(o *openapi31.Operation, events map[string]any) error {
	if len(events) == 0 {
		return nil
	}
	described := map[string]any{}
	for _, kind := range slices.Sorted(maps.Keys(events)) {
		schema, err := d.answerSchema(reflect.TypeOf(events[kind]))
		if err != nil {
			return err
		}
		described[kind] = schema
	}
	o.WithMapOfAnythingItem("x-events", described)
	return nil
}
