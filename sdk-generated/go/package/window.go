package agwp

import (
	"math"
	"time"
)

const (
	// workAhead is the handler time that a window holds for each slot.
	workAhead = 100 * time.Millisecond
	// recentDecay is the time constant with which past handler runs stop counting.
	recentDecay     = 500 * time.Millisecond
	latestRunWeight = 1.0 / 16
	runsToOpen      = 8
)

// window computes how many jobs to claim ahead from the durations and the rate of recent handler runs. It is not safe for concurrent use.
type window struct {
	concurrency int
	now         func() time.Time

	// mean is the moving average of the durations in nanoseconds, or 0 before the first run.
	mean     float64
	recent   float64
	recentAt time.Time
	runs     int
}

func (w *window) size() int {
	if w.runs < runsToOpen || w.mean >= float64(workAhead) {
		return 0
	}
	return int(min(jobsPerClaimMax, w.recentRuns(w.now()), float64(w.concurrency)*float64(workAhead)/max(1, w.mean)))
}

func (w *window) record(duration time.Duration) {
	if w.mean == 0 {
		w.mean = float64(duration)
	}
	w.mean += (float64(duration) - w.mean) * latestRunWeight
	now := w.now()
	w.recent, w.recentAt = w.recentRuns(now)+1, now
	w.runs = min(w.runs+1, runsToOpen)
}

// close sets the size to 0 until enough handlers have run again.
func (w *window) close() {
	w.recent, w.runs = 0, 0
}

func (w *window) recentRuns(now time.Time) float64 {
	return w.recent * math.Exp(-float64(now.Sub(w.recentAt))/float64(recentDecay))
}
