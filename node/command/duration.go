package command

import (
	"fmt"
	"math"
	"reflect"
	"strconv"
	"strings"
	"time"

	"github.com/alecthomas/kong"
)

const day = 24 * time.Hour

// duration parses the flags of type time.Duration. Like a setting, such a flag accepts whole days of 24 hours, such as
// 7d, in addition to Go's units.
func duration(ctx *kong.DecodeContext, target reflect.Value) error {
	var text string
	if err := ctx.Scan.PopValueInto("duration", &text); err != nil {
		return err
	}
	length, ok := parseDuration(text)
	if !ok {
		return fmt.Errorf("%q is not a duration such as 30s, 1h30m or 7d; days must be whole and cannot be combined with other units, so write 1d12h as 36h", text)
	}
	target.SetInt(int64(length))
	return nil
}

func parseDuration(text string) (time.Duration, bool) {
	digits, inDays := strings.CutSuffix(text, "d")
	if !inDays {
		length, err := time.ParseDuration(text)
		return length, err == nil
	}
	days, err := strconv.ParseUint(digits, 10, 32)
	if err != nil || days > math.MaxInt64/uint64(day) {
		return 0, false
	}
	return time.Duration(days) * day, true
}
