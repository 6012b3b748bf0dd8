package console

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// slowCounter answers each question with how often it has been worked on.
type slowCounter struct {
	Slow[int, int]
	takes time.Duration
	fails error
	runs  int
}

func (c *slowCounter) ask(question int, index uint64) SlowAnswer[int] {
	beside := func(work func(context.Context)) {
		c.runs++
		go work(context.Background())
	}
	run, takes, fails := c.runs+1, c.takes, c.fails
	return c.answer(index, beside, question, func(context.Context) (int, error) {
		time.Sleep(takes)
		return run, fails
	})
}

func TestQuickFiguresComeWithThePageAndStayWhileNothingChanges(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := slowCounter{takes: time.Millisecond}
		for _, step := range []struct {
			index uint64
			want  int
		}{{1, 1}, {1, 1}, {2, 2}} {
			got := c.ask(0, step.index)
			if got != (SlowAnswer[int]{Value: step.want}) {
				t.Errorf("at index %d the answer is %+v, want %d", step.index, got, step.want)
			}
			time.Sleep(time.Hour)
		}
	})
}

func TestSlowFiguresHoldUpNoPageAndRest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := slowCounter{takes: 2 * time.Second}
		began := time.Now()
		first, second := c.ask(0, 1), c.ask(0, 2)
		if !first.Pending || !second.Pending || time.Since(began) != slowTimeout {
			t.Errorf("after %v the answers are %+v and %+v", time.Since(began), first, second)
		}
		time.Sleep(100 * time.Second)
		resting := c.ask(0, 3)
		if resting.Value != 1 || resting.Dated == 0 || c.runs != 1 {
			t.Errorf("during the rest the answer is %+v, after %d runs", resting, c.runs)
		}
		time.Sleep(110 * time.Second)
		began = time.Now()
		renewing := c.ask(0, 3)
		if renewing.Value != 1 || !renewing.Renewing || time.Since(began) != 0 {
			t.Errorf("after the rest the answer is %+v, and takes %v", renewing, time.Since(began))
		}
		time.Sleep(3 * time.Second)
		renewed := c.ask(0, 3)
		if renewed != (SlowAnswer[int]{Value: 2}) {
			t.Errorf("in the end the answer is %+v", renewed)
		}
	})
}

func TestFailedFiguresAreTriedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := slowCounter{takes: time.Millisecond, fails: errors.New("the archive is away")}
		failed := c.ask(0, 1)
		c.fails = nil
		time.Sleep(time.Second)
		again := c.ask(0, 1)
		if failed.Err == nil || again != (SlowAnswer[int]{Value: 2}) {
			t.Errorf("the answers are %+v and %+v", failed, again)
		}
	})
}

func TestSlowQuestionsAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := slowCounter{takes: time.Minute}
		for question := range 3 * maxSlow {
			c.ask(question, 1)
		}
		if c.runs != maxSlow {
			t.Errorf("%d questions are worked on at once", c.runs)
		}
		time.Sleep(2 * time.Minute)
		c.takes = time.Millisecond
		late := c.ask(-1, 1)
		if late.Pending || len(c.kept) != maxSlow || c.kept[0] != nil {
			t.Errorf("a later question gets %+v, and %d answers are kept", late, len(c.kept))
		}
	})
}

func TestAPanicOfSlowFiguresIsTheirError(t *testing.T) {
	_, err := withoutPanic(t.Context(), func(context.Context) (int, error) { panic("a fault") })
	if err == nil || !strings.Contains(err.Error(), "a fault") {
		t.Errorf("the error is %v, want one that names the fault", err)
	}
}
