package content

import (
	"regexp"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

var variable = regexp.MustCompile(`\{\{ *[A-Za-z0-9_.-]{1,64} *\}\}`)

// Fill replaces each {{name}} of a text, once: a value is never read as a template.
func Fill(text string, value func(name string) string) string {
	return variable.ReplaceAllStringFunc(text, func(found string) string { return value(strings.Trim(found, "{ }")) })
}

// Variables lists the names that subject and body use, sorted.
func (c Content) Variables() []string {
	names := variable.FindAllString(c.Title+"\n"+c.Body, -1)
	for i := range names {
		names[i] = strings.Trim(names[i], "{ }")
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// ErrVariables refuses a template without all its values. Its detail has their names, parted by blanks.
var ErrVariables = fsm.Reject(fsm.Invalid, "variables_missing")

// Choice asks for an e-mail template.
type Choice struct {
	Slug    string   `cbor:"1,keyasint"`
	Locales []string `cbor:"2,keyasint,omitempty"`
	Number  int64    `cbor:"3,keyasint,omitempty"` // 0 for the published version
	Given   []string `cbor:"4,keyasint,omitempty"` // the variables that have a value
}

// Template returns what is chosen, if it can be filled in.
func (c Choice) Template(r store.Reader) (Version, Content, error) {
	v, ok := c.version(r)
	if !ok {
		return Version{}, Content{}, ErrNoDocument
	}
	template := ContentOf(r, v.Digest)
	if missing := slices.DeleteFunc(template.Variables(), func(name string) bool { return slices.Contains(c.Given, name) }); len(missing) > 0 {
		return Version{}, Content{}, ErrVariables.With(fsm.Text("missing", strings.Join(missing, " ")))
	}
	return v, template, nil
}

// version counts a number in the first locale that has the document: each has numbers of its own.
func (c Choice) version(r store.Reader) (Version, bool) {
	if c.Number == 0 {
		d, _ := Live(r, Email, c.Slug, c.Locales)
		return d.Version(r, d.Live.Number)
	}
	for _, locale := range c.Locales {
		if d, ok := Get(r, Name{Email, c.Slug, locale}.ID()); ok {
			return d.Version(r, c.Number)
		}
	}
	return Version{}, false
}

// TrialMail is the kind of a mail that tries a template, and TrialMark begins its subject.
const TrialMail, TrialMark = "template.trial", "[TEST] "

// Trial is the input of SendTrial.
type Trial struct {
	Choice Choice `cbor:"1,keyasint"`
	To     string `cbor:"2,keyasint,omitempty"` // keyed hash of an address; empty for one's own
	Values string `cbor:"3,keyasint,omitempty"` // encrypted
}

// Queued is a trial on its way.
type Queued struct {
	Address string `cbor:"1,keyasint"` // encrypted
	Subject string `cbor:"2,keyasint"` // with its variables
}

// SendTrial mails a template to a member of staff.
var SendTrial = fsm.Command[Trial, Queued]{
	Name: "content.send_trial/1", Rejects: rbac.PreviewMail.Rejections().And(ErrNoDocument, ErrVariables),
	Words: fsm.Words{Act: "send a test of a mail", Group: "content"},
}

func sendTrial(ctx *fsm.Context, c Trial) (Queued, error) {
	if err := rbac.PreviewMail.Require(ctx); err != nil {
		return Queued{}, err
	}
	to := member.Acting(ctx, ctx.Actor)
	if c.To != "" {
		to, _ = member.ByEmail(ctx, c.To)
	}
	if to.Status != member.Active || to.Role == rbac.Customer {
		return Queued{}, identity.ErrForbidden
	}
	v, template, err := c.Choice.Template(ctx)
	if err != nil {
		return Queued{}, err
	}
	facts := []fsm.Detail{fsm.Text("digest", string(v.Digest)), fsm.Text("values", c.Values)}
	outbox.SendMail(ctx, outbox.Mail{Tenant: identity.VirtuOZ, User: to.User.ID, Kind: TrialMail, Facts: facts})
	return Queued{to.User.Address, template.Title}, nil
}

// TrialOf returns the template of a TrialMail, and its encrypted values.
func TrialOf(r store.Reader, m outbox.Mail) (template Content, values string) {
	return ContentOf(r, store.ID(m.Facts[0].Text)), m.Facts[1].Text
}
