package person

import (
	"math"
	"regexp"
	"strconv"
	"strings"

	"coffer/http/api"
)

// CheckCoordinates wants those of an address, where it has some, on earth.
func CheckCoordinates(longitude, latitude api.JSON) *api.Violation {
	switch {
	case !isAngle(longitude, 180):
		return &api.Violation{Field: "longitude", Reason: "must be a decimal from -180 to 180"}
	case !isAngle(latitude, 90):
		return &api.Violation{Field: "latitude", Reason: "must be a decimal from -90 to 90"}
	}
	return nil
}

var decimal = regexp.MustCompile(`^-?\d{1,3}(\.\d{1,20})?$`)

// isAngle tells that a value is absent, or a decimal of at most so many degrees either way.
func isAngle(value api.JSON, most float64) bool {
	text := strings.Trim(string(value), `"`)
	degrees, _ := strconv.ParseFloat(text, 64)
	return len(value) == 0 || string(value) == "null" || decimal.MatchString(text) && math.Abs(degrees) <= most
}
