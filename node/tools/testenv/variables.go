package testenv

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"os"
	"slices"
	"strconv"
)

// Variables are the numbers in the environment that steer a long run, each with its range.
type Variables map[string]struct{ least, most uint64 }

// Faults are the variables of make faults.
var Faults = Variables{
	"SEED":    {0, math.MaxUint64},
	"COUNT":   {1, 999_999_999},
	"LANES":   {1, 9999},
	"MINUTES": {1, 999_999},
	"PERIOD":  {1, 9999},
}

// Years are the variables of make simulate.
var Years = Variables{
	"SEED":   {0, math.MaxUint64},
	"COUNT":  {1, 9999},
	"DAYS":   {1, 9999},
	"US":     {0, 1},
	"BUSY":   {0, 1},
	"BANKS":  {0, 1},
	"HABITS": {0, 1},
	"WAIT":   {1, 9999},
	"SHRINK": {0, 999_999_999},
}

// Check returns an error that names each mistyped variable.
func (v Variables) Check() error {
	var mistakes []error
	for _, name := range slices.Sorted(maps.Keys(v)) {
		_, err := v.parse(name, 0)
		mistakes = append(mistakes, err)
	}
	return errors.Join(mistakes...)
}

// Number returns the value of a variable, or otherwise if it is empty.
// It panics for a mistyped value, because the default may mean a run of hours.
func (v Variables) Number(name string, otherwise uint64) uint64 {
	number, err := v.parse(name, otherwise)
	if err != nil {
		panic(err)
	}
	return number
}

func (v Variables) parse(name string, otherwise uint64) (uint64, error) {
	text := os.Getenv(name)
	if text == "" {
		return otherwise, nil
	}
	limits := v[name]
	number, err := strconv.ParseUint(text, 10, 64)
	if err != nil || number < limits.least || number > limits.most {
		return 0, fmt.Errorf("%s=%s: give a whole number from %d to %d", name, text, limits.least, limits.most)
	}
	return number, nil
}
