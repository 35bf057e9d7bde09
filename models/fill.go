package models

import (
	"math"
	"reflect"

	"github.com/mqsim/mqsim/sim"
)

// Fill gives the fields of a struct what their tags name:
//
//	LagTimeMax  sim.Time `setting:"replica.lag.time.max.ms"` // the value of a setting of the section
//	ExpandByHW  bool     `quirk:"isr-expand-hw-only"`        // whether the quirk is on
//	PreVote     bool     `since:"4.0"`                       // whether the version is this one or a later one
//	WakesByHW   bool     `since:"2.4" until:"2.6"`           // and an earlier one than that
//
// A time of any unit fills a sim.Time, a decimal is in thousandths, and a word of an enum fills a number with its place there; a
// setting without a value empties its field. So what a setting or a version decides stands where it is used, and no code carries it
// there. A number that is too large for its field becomes the largest that fits.
func (r *Resolved) Fill(s Section, to any) {
	v := reflect.ValueOf(to).Elem()
	for i := range v.NumField() {
		f, tag := v.Field(i), v.Type().Field(i).Tag
		if tag == "" {
			continue
		}
		if name := tag.Get("setting"); name != "" {
			fillField(f, r, s, name)
		}
		if name := tag.Get("quirk"); name != "" {
			f.SetBool(r.Quirk(name))
		}
		if since, until := tag.Get("since"), tag.Get("until"); since != "" || until != "" {
			f.SetBool(versionIn(r.version, since, until))
		}
	}
}

// fillField is no method, because every package that uses a Resolved would then compile the generic types in reflect.Value again.
func fillField(f reflect.Value, r *Resolved, s Section, name string) {
	switch {
	case f.Type() == reflect.TypeFor[sim.Time]():
		f.SetInt(int64(r.Time(s, name)))
	case f.Kind() == reflect.Bool:
		f.SetBool(r.Bool(s, name))
	case f.Kind() == reflect.String:
		f.SetString(r.Str(s, name))
	case f.CanUint():
		f.SetUint(min(uint64(r.Int(s, name)), math.MaxUint64>>(64-f.Type().Bits())))
	default:
		f.SetInt(min(r.Int(s, name), math.MaxInt64>>(64-f.Type().Bits())))
	}
}

// SocketBuffer is the size of a socket buffer if its setting is written, and otherwise 0, which leaves it to the kernel.
func (r *Resolved) SocketBuffer(s Section, name string) int {
	if !r.IsSet(s, name) {
		return 0
	}
	return int(r.Int(s, name))
}
