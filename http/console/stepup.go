package console

import "coffer/http/api"

// stepUpField is no member of any request: it goes to Office.StepUp.
var stepUpField = Field{Name: "second-factor", Label: "Code", Complete: "one-time-code", Hint: codeHint}

const codeHint = "Six digits from your authenticator app, or a recovery code"

// askForCode repeats a question with all that was typed, and a field for the code.
func (v *Visit) askForCode(a act, r *api.Refusal) api.Responder {
	a.NeedsCode = true
	q := v.question(a)
	q.Shown = true
	return v.Answer(r.Answer.Status, Content{Headline: "This needs a new code", Lead: "Nothing was done yet. Give the code to go on.", Blocks: []Block{q}})
}

// stepUp renews the second factor, if the question has asked for a code.
func (v *Visit) stepUp(a *act) error {
	if !a.NeedsCode {
		return nil
	}
	err := v.console.office.StepUp(v, v.Request.PostFormValue(stepUpField.Name))
	a.NeedsCode = err != nil
	return err
}
