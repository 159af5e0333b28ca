package agwp

import (
	"testing"
	"time"
)

func Test_window_size_follows_the_handler_runs(t *testing.T) {
	const ms = time.Millisecond
	type runs struct {
		count    int
		duration time.Duration
	}
	for name, each := range map[string]struct {
		runs []runs
		idle time.Duration
		want int
	}{
		"closed before 8 runs":           {runs: []runs{{7, ms}}, want: 0},
		"limited by the recent runs":     {runs: []runs{{8, ms}}, want: 8},
		"100 ms of work for each slot":   {runs: []runs{{500, 10 * ms}}, want: 40},
		"at most 1000":                   {runs: []runs{{2000, 0}}, want: 1000},
		"closed for slow handlers":       {runs: []runs{{500, 100 * ms}}, want: 0},
		"the latest run has weight 1/16": {runs: []runs{{500, 10 * ms}, {1, 170 * ms}}, want: 20},
		"decays while no handler ends":   {runs: []runs{{100, ms}}, idle: 500 * ms, want: 36},
	} {
		now := time.Now()
		w := window{concurrency: 4, now: func() time.Time { return now }}
		for _, series := range each.runs {
			for range series.count {
				w.record(series.duration)
			}
		}
		now = now.Add(each.idle)
		if got := w.size(); got != each.want {
			t.Errorf("%s: got %d, want %d", name, got, each.want)
		}
	}
}

func Test_a_closed_window_reopens_after_8_runs(t *testing.T) {
	now := time.Now()
	w := window{concurrency: 4, now: func() time.Time { return now }}
	for range 100 {
		w.record(time.Millisecond)
	}
	w.close()
	for runs := range 8 {
		if got := w.size(); got != 0 {
			t.Errorf("after %d runs: got %d, want 0", runs, got)
		}
		w.record(time.Millisecond)
	}
	if got := w.size(); got != 8 {
		t.Errorf("got %d, want 8", got)
	}
}
