package agwp

import (
	"context"
	"log/slog"
	"sync"
	"time"
)

const (
	heartbeatsPerRequestMax = 100
	// heartbeatFallbacksMax limits the concurrent single heartbeats after transient failures, because a worker may hold thousands of claims.
	heartbeatFallbacksMax = 100
)

// heartbeats sends those of a worker's claims. One that is due takes along those that are due soon, in one call, and none ever waits for
// another: a call for many that gets no answer, or is refused as a whole, is followed at once by one for each, unless the server has
// asked for time. After a transient failure, claims beyond heartbeatFallbacksMax are retried in a later batch.
type heartbeats struct {
	client *Client
	// ahead is half of the time between two heartbeats: once taken along, a claim stays in step with the others.
	ahead        time.Duration
	callsForMany callsForMany
	fallbacks    semaphore

	mutex   sync.Mutex
	waiting map[*claim]time.Time
}

func newHeartbeats(client *Client, lease time.Duration) *heartbeats {
	return &heartbeats{
		client:       client,
		ahead:        lease / 6,
		callsForMany: callsForMany{lease: lease},
		fallbacks:    make(semaphore, heartbeatFallbacksMax),
		waiting:      map[*claim]time.Time{},
	}
}

// sendIn sends the heartbeat of a claim after the time given, or earlier with another's.
func (h *heartbeats) sendIn(ctx context.Context, wait time.Duration, c *claim) *time.Timer {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	h.waiting[c] = time.Now().Add(wait)
	return time.AfterFunc(wait, func() { h.due(ctx, c) })
}

func (h *heartbeats) forget(c *claim) {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	delete(h.waiting, c)
}

func (h *heartbeats) due(ctx context.Context, c *claim) {
	if claims := h.dueWith(c); len(claims) > 1 {
		h.send(ctx, claims)
	} else if len(claims) == 1 {
		c.beat(ctx)
	}
}

// dueWith takes a claim, and those that are due soon; none when it went with another before.
func (h *heartbeats) dueWith(c *claim) []*claim {
	h.mutex.Lock()
	defer h.mutex.Unlock()
	if _, waits := h.waiting[c]; !waits {
		return nil
	}
	delete(h.waiting, c)
	together := []*claim{c}
	if !h.callsForMany.areTried() {
		return together
	}
	soon := time.Now().Add(h.ahead)
	for other, due := range h.waiting {
		if len(together) == heartbeatsPerRequestMax {
			break
		}
		if !due.After(soon) {
			delete(h.waiting, other)
			together = append(together, other)
		}
	}
	return together
}

func (h *heartbeats) send(ctx context.Context, claims []*claim) {
	sent := time.Now()
	timeout := claims[0].mayTake()
	beats := make([]JobHeartbeat, len(claims))
	for i, c := range claims {
		timeout = min(timeout, c.mayTake())
		beats[i] = JobHeartbeat{JobId: c.job.JobId, Heartbeat: c.heartbeat()}
	}
	// Half of what one alone may take, so that time is left to send each alone.
	results, err := h.client.once(timeout/2).HeartbeatJobs(ctx, beats)
	if err == nil && len(results) == len(claims) {
		for i, c := range claims {
			c.told(ctx, sent, results[i].Err())
		}
		return
	}
	if retryAfter(err) > 0 {
		for _, c := range claims {
			c.told(ctx, sent, err)
		}
		return
	}
	slog.Debug("agwp: heartbeats are sent one by one", "claims", len(claims), "error", err)
	h.callsForMany.refused(err)
	for _, c := range claims {
		switch {
		case !mayPass(err):
			go c.beat(ctx)
		case h.fallbacks.tryAcquire():
			go func() {
				defer h.fallbacks.release()
				c.beat(ctx)
			}()
		default:
			c.told(ctx, sent, err)
		}
	}
}
