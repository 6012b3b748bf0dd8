package risk

// Input is the position of one number in Inputs. The positions are stored, so they never change.
type Input = int64

// The inputs of a model.
const (
	Amount         Input = iota // in minor units
	Ratio                       // sixteen times the amount, divided by the owner's usual one
	Heat                        // how far the owner's recent charges have exceeded twice the usual amount
	Minutes                     // since the owner's last charge
	Hour                        // of the day, in UTC
	Reports                     // reported charges in the merchant's latest run
	DaysSinceFirst              // since the first charge of that run
	DaysSinceLast               // since its last charge
	ReportRate                  // that run's recent reports for each thousand of the merchant's recent charges
	InputCount
)

// InputNames are the names that customers, files and models use, indexed by Input.
var InputNames = [InputCount]string{
	"amount", "amount_ratio", "heat", "minutes_since_charge", "hour",
	"merchant_reports", "days_since_first_report", "days_since_last_report", "merchant_report_rate",
}

// Inputs are all that a model knows of one charge.
type Inputs [InputCount]int64

// The inputs count time in seconds since 1970, which is the precision of a file of charges.
const (
	minute = 60
	hour   = 60 * minute
	day    = 24 * hour
)

// MaxAmount is the largest amount that the inputs tell apart. It keeps their arithmetic from overflowing.
const MaxAmount = 1_000_000_000_000_000

// Describe returns the inputs of a charge. It changes neither state.
func Describe(owner *Habits, merchant *Record, now, amount int64) Inputs {
	amount = min(amount, MaxAmount)
	in := Inputs{
		Amount:  amount,
		Ratio:   owner.ratio(amount),
		Heat:    owner.heatAt(now),
		Minutes: owner.minutesSinceCharge(now),
		Hour:    now % day / hour,
	}
	merchant.describe(&in, now)
	return in
}

// withoutReports returns the inputs that the charge would have if nobody had reported its merchant.
func (in *Inputs) withoutReports() Inputs {
	clean := *in
	new(Record).describe(&clean, 0)
	return clean
}
