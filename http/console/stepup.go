package console

import "coffer/http/api"

// stepUpField is no member of any request: it goes to Office.StepUp.
var stepUpField = Field{Name: "second-factor", Label: "Code", Complete: "one-time-code", Hint: codeHint}

const codeHint = "Six digits from your authenticator app, or a recovery code"

// askForCode repeats a question with all that was typed, and a field for the code.
func (v *Visit) askForCode(a act, r *api.Refusal) api.Responder {
	if v.linked {
		return v.Answer(r.Answer.Status, askProvider(a.Back))
	}
	q := v.question(a)
	q.Shown = true
	return v.Answer(r.Answer.Status, Content{Headline: "This action needs a new second-factor code", Lead: "Nothing was done yet. Enter a code from your authenticator app to continue.", Blocks: []Block{q}})
}

// wantsCode tells that the API has refused a second factor that is too old.
func (v *Visit) wantsCode(err error) bool {
	office := v.console.office
	return err != nil && office.StepUp != nil && refusalOf(err).Answer.Code == office.StepUpCode
}

// steppingUp sends an act, after the code if its question has asked for one. It does so
// even if the code is refused: the first of two clicks has used it up, and the API decides.
func (v *Visit) steppingUp(a *act, send func() error) error {
	var wrong error
	if a.NeedsCode {
		wrong = v.console.office.StepUp(v, v.Request.PostFormValue(stepUpField.Name))
	}
	err := send()
	if a.NeedsCode = v.wantsCode(err); a.NeedsCode && wrong != nil {
		return wrong
	}
	return err
}
