package node

import "testing"

// A step without a prediction would let `coffer status` say "All is well" of a node that cannot start again.
func TestEveryStepOfAStartIsReviewedAndPredicted(t *testing.T) {
	for i, step := range startSteps() {
		if step.name == "" || step.start == nil || step.review == nil || step.predict == nil {
			t.Errorf("step %d of startSteps (%q) leaves a column empty", i+1, step.name)
		}
	}
}
