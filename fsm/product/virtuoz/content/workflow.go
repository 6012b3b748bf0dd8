package content

import "coffer/fsm/product/virtuoz/rbac"

// Kind says what a document is for.
type Kind string

// The kinds of documents.
const (
	Legal   Kind = "legal"
	Help    Kind = "help"
	Email   Kind = "email"
	Landing Kind = "landing"
)

// Kinds lists all kinds.
var Kinds = []Kind{Legal, Help, Email, Landing}

// Writers may save and submit documents of the kind.
func (k Kind) Writers() *rbac.Permission {
	if k == Legal {
		return rbac.EditLegal
	}
	return rbac.EditContent
}

// Approvers decide what readers see of the kind.
func (k Kind) Approvers() *rbac.Permission {
	if k == Legal {
		return rbac.PublishLegal
	}
	return rbac.PublishContent
}

// Status is how far a version has come.
type Status string

// The states of a version.
const (
	Draft      Status = "draft"
	InReview   Status = "in_review"
	Approved   Status = "approved"
	Published  Status = "published"
	Superseded Status = "superseded"
	Archived   Status = "archived"
)

// Action leads from one status to another.
type Action string

// The actions on a version.
const (
	Submit  Action = "submit"
	Return  Action = "return"
	Approve Action = "approve"
	Publish Action = "publish"
	Archive Action = "archive"
)

// Permission is what the action takes on a document of a kind.
func (a Action) Permission(k Kind) *rbac.Permission {
	if a == Submit {
		return k.Writers()
	}
	return k.Approvers()
}

var workflow = []struct {
	from   Status
	action Action
	to     Status
}{
	{Draft, Submit, InReview},
	{InReview, Return, Draft},
	{InReview, Approve, Approved},
	{Approved, Return, Draft},
	{Approved, Publish, Published},
	{Published, Archive, Archived},
}

// After returns where an action leads, if the status allows it.
func (s Status) After(a Action) (Status, bool) {
	for _, step := range workflow {
		if step.from == s && step.action == a {
			return step.to, true
		}
	}
	return "", false
}

// Actions lists what the status allows.
func (s Status) Actions() (allowed []Action) {
	for _, step := range workflow {
		if step.from == s {
			allowed = append(allowed, step.action)
		}
	}
	return allowed
}

// OncePublished tells that readers see the version, or have seen it.
func (s Status) OncePublished() bool { return s == Published || s == Superseded || s == Archived }
