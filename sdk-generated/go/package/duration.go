package agwp

import (
	"errors"
	"fmt"
	"math/big"
	"regexp"
	"strings"
	"time"
)

// Duration is a [time.Duration] that other languages can read and write. Its JSON is an ISO 8601 string with days or smaller units, such as
// "PT1M30S". Convert with Duration(d) and time.Duration(d).
type Duration time.Duration

// Java signs each component, as in PT-1M-30S.
var durationPattern = regexp.MustCompile(`^([-+]?)P(?:(-?\d{1,19})D)?(?:T(?:(-?\d{1,19})H)?(?:(-?\d{1,19})M)?(?:(-?\d{1,19}(?:\.\d{1,19})?)S)?)?$`)

// String returns the ISO 8601 form.
func (d Duration) String() string {
	text, rest := "PT", uint64(d)
	if d < 0 {
		text, rest = "-PT", -rest
	}
	if hours := rest / uint64(time.Hour); hours > 0 {
		text += fmt.Sprint(hours, "H")
	}
	if minutes := rest / uint64(time.Minute) % 60; minutes > 0 {
		text += fmt.Sprint(minutes, "M")
	}
	if rest %= uint64(time.Minute); rest > 0 || d == 0 {
		text += strings.TrimSuffix(strings.TrimRight(fmt.Sprintf("%d.%09d", rest/1e9, rest%1e9), "0"), ".") + "S"
	}
	return text
}

// MarshalText returns the ISO 8601 form.
func (d Duration) MarshalText() ([]byte, error) {
	return []byte(d.String()), nil
}

// UnmarshalText parses the ISO 8601 form. A day has 24 hours. Years, months and weeks are errors.
func (d *Duration) UnmarshalText(text []byte) error {
	parts := durationPattern.FindStringSubmatch(string(text))
	if parts == nil || strings.HasSuffix(parts[0], "P") || strings.HasSuffix(parts[0], "T") {
		return errors.New("agwp: a duration must be an ISO 8601 string with days or smaller units, such as PT5S")
	}
	var total big.Rat
	for i, unit := range []time.Duration{24 * time.Hour, time.Hour, time.Minute, time.Second} {
		if amount, present := new(big.Rat).SetString(parts[i+2]); present {
			total.Add(&total, amount.Mul(amount, big.NewRat(int64(unit), 1)))
		}
	}
	if parts[1] == "-" {
		total.Neg(&total)
	}
	nanoseconds := new(big.Int).Quo(total.Num(), total.Denom())
	if !nanoseconds.IsInt64() {
		return errors.New("agwp: a duration must be at most 292 years")
	}
	*d = Duration(nanoseconds.Int64())
	return nil
}
