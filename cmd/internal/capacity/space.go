package capacity

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models/retention"
	"github.com/mqsim/mqsim/runner"
)

// This file derives the disk space that a rate needs once the retention is reached. A run shows how fast each log grows, and the
// broker's model says when it deletes.

// Space is the disk space that a healthy cluster needs for a constant rate.
type Space struct {
	Rate float64 `json:"rate"`
	// Stated is the size of a disk; 0 if the scenario does not state it.
	Stated int64 `json:"stated_bytes,omitempty"`
	// Brokers begin with the one that needs most.
	Brokers []BrokerSpace `json:"brokers"`
	// Settings are those that decide the need.
	Settings []string `json:"settings,omitempty"`
	// UsablePercent and DeletesEarly are as in retention.Storage.
	UsablePercent int64 `json:"usable_percent"`
	DeletesEarly  bool  `json:"deletes_early,omitempty"`
	Disks         int   `json:"disks"` // of each broker
}

// BrokerSpace is the need of the fullest disk of a broker.
type BrokerSpace struct {
	Host string `json:"host"`
	// Bytes is the least size of that disk; 0 if it is Unlimited, because some log never deletes.
	Bytes     int64 `json:"bytes"`
	Unlimited bool  `json:"unlimited,omitempty"`
	// Growth is the bytes per second that it gets until the retention is reached, and Reserve what it needs at any rate.
	Growth  int64 `json:"bytes_per_second"`
	Reserve int64 `json:"reserve_bytes,omitempty"`
}

func (b BrokerSpace) need() float64 {
	if b.Unlimited {
		return math.Inf(1)
	}
	return float64(b.Bytes)
}

// fits is false only if a stated disk is too small. A nil Space fits.
func (s *Space) fits() bool {
	return s == nil || s.Stated == 0 || s.Brokers[0].need() <= float64(s.Stated)
}

// isClearlyBelow reports whether the fullest disk needs so much less than another cluster's that still more machines are worth a try.
func (s *Space) isClearlyBelow(other *Space) bool {
	return worthwhile*s.Brokers[0].need() < other.Brokers[0].need()
}

// statedDisk returns the size of a disk, or 0 if that is only mqsim's default.
func (c *cluster) statedDisk() int64 {
	if !c.sc.StatesHardware(c.written(), "disk.capacity") {
		return 0
	}
	return c.sc.HardwareOf(c.sys).Capacity
}

// measureSpace returns the space for a rate, or nil if there is no rate or nothing is written. It runs that very rate as far as the
// cluster sustains it, because smaller batches have more headers.
func (c *cluster) measureSpace(ctx context.Context, rate, sustained float64) (*Space, error) {
	if rate == 0 || sustained == 0 {
		return nil, nil
	}
	m, err := c.bench.Run(ctx, runner.Probe{Scenario: c.sc, System: c.sys, Rate: min(rate, sustained), Rough: true, Storage: true})
	if err != nil || m.Lasting <= 0 || len(m.Storage) == 0 {
		return nil, err
	}

	first := m.Storage[0]
	s := &Space{Rate: rate, Stated: c.statedDisk(), UsablePercent: first.UsablePercent, DeletesEarly: first.DeletesEarly, Disks: first.Disks}
	for _, broker := range m.Storage {
		need := computeSpace(broker, rate/m.Lasting)
		s.Brokers = append(s.Brokers, need)
		if !need.Unlimited { // otherwise the reserve decides nothing
			s.Settings = append(s.Settings, broker.ReservedFor...)
		}
		for _, log := range broker.Logs {
			s.Settings = append(s.Settings, log.Settings...)
		}
	}
	slices.SortStableFunc(s.Brokers, func(a, b BrokerSpace) int { return cmp.Compare(b.need(), a.need()) })
	slices.Sort(s.Settings)
	s.Settings = slices.Compact(s.Settings)
	return s, nil
}

// listSpace returns the space for each of some rates that has one.
func (s *search) listSpace(ctx context.Context, rates ...float64) (list []*Space, err error) {
	for _, rate := range slices.Compact(rates) {
		space, err := s.measureSpace(ctx, rate, s.rate())
		if err != nil {
			return nil, err
		}
		if space != nil {
			list = append(list, space)
		}
	}
	return list, nil
}

// computeSpace multiplies the measured growth by scale. The logs go to the disks in turn, as Kafka puts each on the disk that has fewest.
func computeSpace(s runner.Storage, scale float64) BrokerSpace {
	sizes, growths := make([]float64, s.Disks), make([]float64, s.Disks)
	for i, log := range s.Logs {
		growth := float64(s.Growth[i] * scale)
		sizes[i%s.Disks] += peakSize(log.Rule, growth)
		growths[i%s.Disks] += growth
	}

	fullest := slices.Index(sizes, slices.Max(sizes))
	b := BrokerSpace{Host: s.Name, Growth: int64(growths[fullest]), Reserve: s.Reserve}
	need := (sizes[fullest] + float64(s.Reserve)) * 100 / float64(s.UsablePercent)
	b.Unlimited = need >= math.MaxInt64
	if !b.Unlimited {
		b.Bytes = int64(need)
	}
	return b
}

// peakSize returns the size of a log just before it deletes a segment, for its growth in bytes per second.
func peakSize(r retention.Rule, growth float64) float64 {
	if growth <= 0 {
		return 0
	}
	within := func(millis int64) float64 { return growth * float64(millis) / 1000 }

	kept := math.Inf(1)
	if r.MaxMillis >= 0 {
		kept = within(r.MaxMillis)
	}
	if r.MaxBytes >= 0 {
		kept = min(kept, float64(r.MaxBytes))
	}

	slack := float64(r.SlackBytes)
	if r.SlackMillis > 0 {
		slack = min(slack, within(r.SlackMillis))
	}
	return kept + slack + within(r.DelayMillis)
}

// describe says what each broker needs, and what happens if its disk is smaller.
func (s *Space) describe() i18n.Text {
	need := i18n.Textf("At %s messages/s, %s", figure(s.Rate), i18n.Join(s.listNeeds(), "; "))
	const mostSettings = 6
	if len(s.Settings) > 0 && len(s.Settings) <= mostSettings {
		need = i18n.Textf("%s (%s)", need, i18n.Names(s.Settings))
	}

	var disks, spare, verdict i18n.Text
	if s.Disks > 1 {
		disks = i18n.Textf("That is for each of %d disks.", s.Disks)
	}
	if s.UsablePercent < 100 {
		spare = i18n.Textf("That includes the %d %% of a disk that must stay free.", 100-s.UsablePercent)
	}
	switch {
	case s.Stated == 0:
		verdict = i18n.T("To check your disks, state their size as disk.capacity.")
	case s.fits():
		verdict = i18n.Textf("A disk of %s is enough.", wordBytes(float64(s.Stated)))
	default:
		verdict = s.wordShortage()
	}
	return sentences(i18n.Textf("%s.", need), disks, spare, verdict)
}

// listNeeds names the brokers with equal needs together.
func (s *Space) listNeeds() (needs []i18n.Text) {
	var amounts []i18n.Text
	hosts := map[i18n.Text][]string{}
	for _, b := range s.Brokers {
		amount := b.wordNeed()
		if hosts[amount] == nil {
			amounts = append(amounts, amount)
		}
		hosts[amount] = append(hosts[amount], b.Host)
	}

	if len(amounts) == 1 && len(s.Brokers) > 1 {
		return []i18n.Text{i18n.Textf("each broker needs %s", amounts[0])}
	}
	for _, amount := range amounts {
		names := slices.Sorted(slices.Values(hosts[amount]))
		needs = append(needs, i18n.Pluralf(len(names), "%s needs %s", "%s each need %s", i18n.Names(names), amount))
	}
	return needs
}

func (b BrokerSpace) wordNeed() i18n.Text {
	const day = 24 * 3600
	if b.Unlimited {
		return i18n.Textf("%s more every day, without limit", wordBytes(roundUp(day*float64(b.Growth))))
	}
	return i18n.Raw(wordBytes(roundUp(float64(b.Bytes))))
}

// wordShortage says how soon the stated disk is too small, if it starts empty.
func (s *Space) wordShortage() i18n.Text {
	b, disk := s.Brokers[0], wordBytes(float64(s.Stated))
	room := float64(s.Stated)*float64(s.UsablePercent)/100 - float64(b.Reserve)
	if room <= 0 || b.Growth == 0 {
		return i18n.Textf("A disk of %s is NOT enough.", disk)
	}

	after := span(room / float64(b.Growth))
	if s.DeletesEarly {
		return i18n.Textf("A disk of %s is NOT enough: after about %s, %s begins to delete messages that have not expired.", disk, after, b.Host)
	}
	return i18n.Textf("A disk of %s is NOT enough: %s runs out of space after about %s.", disk, b.Host, after)
}

// roundUp keeps two significant digits, so that a disk of the printed size is enough.
func roundUp(bytes float64) float64 {
	unit := math.Pow10(int(math.Log10(max(bytes, 10))) - 1)
	return math.Ceil(bytes/unit) * unit
}

func wordBytes(bytes float64) string {
	switch {
	case bytes >= 1e12:
		return figure(round(bytes/1e12)) + " TB"
	case bytes >= 1e9:
		return figure(round(bytes/1e9)) + " GB"
	}
	return megabytes(bytes) + " MB"
}
