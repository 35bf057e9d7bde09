package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func lose(messages, seconds int64) cellFigures {
	return cellFigures{Undelivered: messages, LossPeriod: result.Int(seconds)}
}

func wait(longest, stopped int64, stuck reach) cellFigures {
	return cellFigures{Longest: result.Int(longest), Stopped: result.Int(stopped), Stuck: stuck}
}

func TestAgreement(t *testing.T) {
	type runs = []cellFigures
	none := cellFigures{}
	for name, c := range map[string]struct {
		seeds, actual runs // the table shows the first seed
		want          standing
	}{
		"any amount of a loss":             {runs{lose(5, 2)}, runs{lose(900, 40)}, standing{}},
		"an unpredicted loss":              {runs{none}, runs{lose(1, 0)}, standing{Loss: differs}},
		"a loss of a seed that is hidden":  {runs{none, lose(5, 2)}, runs{lose(5, 2)}, standing{Loss: differs}},
		"no loss where it is certain":      {runs{lose(5, 2), lose(9, 1)}, runs{none}, standing{Loss: differs}},
		"no loss where a seed has none":    {runs{lose(5, 2), none}, runs{none}, standing{Loss: notReproduced}},
		"no loss where its window is tiny": {runs{lose(5, 0)}, runs{none, none}, standing{Loss: notReproduced}},
		"one run hits the race":            {runs{lose(5, 0)}, runs{none, lose(1, 0), none}, standing{}},
		"one run of three loses":           {runs{none}, runs{none, lose(1, 0), none}, standing{Loss: differs}},

		"at the tolerance":               {runs{wait(36, 0, 0), wait(40, 0, 0)}, runs{wait(26, 0, 0), wait(50, 0, 0)}, standing{}},
		"above it":                       {runs{wait(36, 0, 0), wait(40, 0, 0)}, runs{wait(51, 0, 0)}, standing{Downtime: differs}},
		"below it":                       {runs{wait(36, 0, 0), wait(40, 0, 0)}, runs{wait(25, 0, 0)}, standing{Downtime: differs}},
		"a brief stop of all":            {runs{wait(40, 0, 0)}, runs{wait(40, 2, 0)}, standing{}},
		"all are down, and not some":     {runs{wait(40, 0, 0)}, runs{wait(40, 9, 0)}, standing{Downtime: differs}},
		"no recovery, for any time":      {runs{wait(50, 50, allTraffic)}, runs{wait(90, 90, allTraffic)}, standing{}},
		"no recovery, and a full outage": {runs{wait(170, 10, someTraffic)}, runs{wait(170, 30, someTraffic)}, standing{Downtime: differs}},
		"no recovery, unpredicted":       {runs{wait(44, 0, 0)}, runs{wait(45, 0, someTraffic)}, standing{Downtime: differs}},
		"recovery, unpredicted":          {runs{wait(45, 0, someTraffic)}, runs{wait(44, 0, 0)}, standing{Downtime: differs}},
		"recovery, but a full outage":    {runs{wait(170, 10, someTraffic), wait(30, 10, 0)}, runs{wait(120, 120, 0)}, standing{Downtime: differs}},
		"recovery, as on another seed":   {runs{wait(170, 0, someTraffic), wait(30, 0, 0)}, runs{wait(30, 0, 0)}, standing{Downtime: notReproduced}},
	} {
		t.Run(name, func(t *testing.T) {
			var actual []*cellRun
			for _, f := range c.actual {
				actual = append(actual, &cellRun{Actual: f})
			}

			table := cellPrediction{Show: result.ShowDowntime, Seeds: c.seeds, Shown: 1}
			require.Equal(t, c.want, table.judge(actual...))

			table.Show = result.ShowLoss
			require.Equal(t, standing{Loss: c.want.Loss}, table.judge(actual...), "a case of loss shows no downtime")
		})
	}
}
