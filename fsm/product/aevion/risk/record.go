package risk

import "iter"

// Record is what is known of the charges of one merchant. The zero value is a merchant without any.
type Record struct {
	Volume int64 `cbor:"1,keyasint,omitempty"` // recent charges, in units of oneCharge, right after the last one
	Last   int64 `cbor:"2,keyasint,omitempty"` // the time of the last charge
	Run    Run   `cbor:"3,keyasint"`
}

// Run is a merchant's latest reported charges, back to a gap of RunGap between two of them.
type Run struct {
	Reports int64 `cbor:"1,keyasint,omitempty"`
	Recent  int64 `cbor:"2,keyasint,omitempty"` // those that are less than RunGap older than the last one
	First   int64 `cbor:"3,keyasint,omitempty"` // the times of the charges, not of their reports
	Last    int64 `cbor:"4,keyasint,omitempty"`
}

const (
	// RunGap is the time between two reported charges, in seconds, from which the later one starts another run.
	RunGap = 14 * day
	// RepeatWindow is how long, in seconds, an owner's further reports about a merchant do not count after one that has.
	// It exceeds the time for a report by more than RunGap, so one owner cannot make a run of two.
	RepeatWindow = 180 * day

	maxRun    = 1000 // reports, which bounds the work of RunOf
	maxDays   = 365  // also the value for a merchant without reports
	oneCharge = 1 << 16
	maxVolume = 1 << 40
	// priorCharges are added to every merchant's volume, so that a very small one's rate says little.
	priorCharges = 10
)

// RunOf returns the run of a merchant from the times of its reported charges, newest first.
func RunOf(times iter.Seq[int64]) Run {
	var run Run
	for at := range times {
		if run.Reports == 0 {
			run.Last = at
		} else if run.First-at >= RunGap || run.Reports == maxRun {
			break
		}
		run.First = at
		run.Reports++
		if run.Last-at < RunGap {
			run.Recent++
		}
	}
	return run
}

// Learn adds a charge, whether it was paid or declined.
func (m *Record) Learn(now int64) {
	m.Volume = min(m.volumeAt(now)+oneCharge, maxVolume)
	m.Last = now
}

func (m *Record) volumeAt(now int64) int64 {
	elapsed := max(now-m.Last, 0)
	return m.Volume * RunGap / (RunGap + elapsed)
}

func (m *Record) describe(in *Inputs, now int64) {
	in[Reports] = m.Run.Reports
	in[DaysSinceFirst] = maxDays
	in[DaysSinceLast] = maxDays
	in[ReportRate] = 0
	if m.Run.Reports == 0 {
		return
	}
	in[DaysSinceFirst] = min((now-m.Run.First)/day, maxDays)
	in[DaysSinceLast] = min((now-m.Run.Last)/day, maxDays)
	in[ReportRate] = 1000 * m.Run.Recent / (m.volumeAt(now)/oneCharge + priorCharges)
}
