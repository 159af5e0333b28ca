package agwp

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"
)

const (
	logHeadBytes = 5 << 20
	logTailBytes = 5 << 20
	// Encoded as Base64, a piece still fits the 1 MiB body limit that proxies commonly have.
	logPieceBytes = 512 << 10

	logDelay       = 500 * time.Millisecond
	logFinalDelay  = 50 * time.Millisecond
	logFinalPeriod = time.Second
	logRetryPause  = time.Second

	// The flush and the upload of the end together fit in the 30 seconds that a closing worker waits for reports.
	logFlushMax = 20 * time.Second
	logStallMax = 5 * time.Second
	logEndBytes = 32 << 10
)

// logBuffer holds the output that awaits upload: the start of the log and the newest bytes.
type logBuffer struct {
	head, tail bytes.Buffer
	// end has the last bytes of the log, even if they were taken.
	end     bytes.Buffer
	written int64
}

func (b *logBuffer) pending() int {
	return b.head.Len() + b.tail.Len()
}

func (b *logBuffer) add(data []byte) {
	room := int(min(int64(len(data)), max(0, logHeadBytes-b.written)))
	b.head.Write(data[:room])
	keepNewest(&b.tail, data[room:], logTailBytes)
	keepNewest(&b.end, data, logEndBytes)
	b.written += int64(len(data))
}

func keepNewest(part *bytes.Buffer, data []byte, limit int) {
	newest := data[max(0, len(data)-limit):]
	part.Next(max(0, part.Len()+len(newest)-limit))
	part.Write(newest)
}

// take removes the next piece and returns it with its offset.
func (b *logBuffer) take() (offset int64, piece []byte) {
	part, end := &b.tail, b.written
	if b.head.Len() > 0 {
		part, end = &b.head, min(b.written, logHeadBytes)
	}
	offset = end - int64(part.Len())
	return offset, bytes.Clone(part.Next(logPieceBytes))
}

// logUploader buffers the output of one attempt and uploads it in the background. It has a goroutine only while output awaits upload.
type logUploader struct {
	client *Client
	claim  *claim
	// open ends when no more output is accepted, sending when the goroutine must abandon its uploads, and reporting with the worker.
	open, sending, reporting context.Context
	closeInput, abort        context.CancelFunc
	// progress is signalled after each uploaded piece.
	progress chan struct{}
	// hurry ends the delay before the next upload.
	hurry chan struct{}

	mutex    sync.Mutex
	buffer   logBuffer
	uploaded int64
	// idle is nil without a goroutine, and is closed when the goroutine ends.
	idle chan struct{}
}

func newLogUploader(ctx context.Context, client *Client, c *claim) *logUploader {
	u := &logUploader{client: client, claim: c, reporting: ctx, progress: make(chan struct{}, 1), hurry: make(chan struct{}, 1)}
	u.sending, u.abort = context.WithCancel(ctx)
	u.open, u.closeInput = context.WithCancel(u.sending)
	return u
}

func (u *logUploader) Write(data []byte) (int, error) {
	u.mutex.Lock()
	defer u.mutex.Unlock()
	if u.open.Err() == nil && len(data) > 0 {
		u.buffer.add(data)
		if u.idle == nil {
			u.idle = make(chan struct{})
			go u.upload()
		}
	}
	return len(data), nil
}

// close uploads the remaining output. If that stalls or takes too long, it sends only the end, so that the log shows a gap and the final error.
func (u *logUploader) close() {
	defer u.abort()
	u.closeInput()
	u.mutex.Lock()
	idle := u.idle
	u.mutex.Unlock()
	if idle == nil {
		return
	}
	until := time.Now().Add(u.waitTime(logFlushMax))
	for {
		select {
		case <-idle:
			return
		case <-u.progress:
		case <-time.After(min(logStallMax, time.Until(until))):
			u.skipToEnd()
			return
		}
	}
}

// flush waits until the output so far is uploaded, within the time limits of close. The log stays open.
func (u *logUploader) flush(ctx context.Context) {
	u.mutex.Lock()
	size := u.buffer.written
	u.mutex.Unlock()
	until := time.Now().Add(u.waitTime(logFlushMax))
	for {
		u.mutex.Lock()
		idle, uploaded := u.idle, u.uploaded
		u.mutex.Unlock()
		if idle == nil || uploaded >= size {
			return
		}
		select {
		case u.hurry <- struct{}{}:
		default:
		}
		select {
		case <-idle:
		case <-u.progress:
		case <-ctx.Done():
			return
		case <-time.After(min(logStallMax, time.Until(until))):
			slog.Warn("agwp: the log could not be uploaded in time, so its end may be missing", "job_id", u.claim.job.JobId)
			return
		}
	}
}

// waitTime shortens a limit, because a slow upload must leave time to report the outcome before the timeout.
func (u *logUploader) waitTime(limit time.Duration) time.Duration {
	return min(limit, u.claim.untilTimeout()/2)
}

func (u *logUploader) skipToEnd() {
	u.mutex.Lock()
	end, size, missing := u.buffer.end.Bytes(), u.buffer.written, u.buffer.written-u.uploaded
	u.mutex.Unlock()
	u.abort()
	ctx, cancel := context.WithTimeout(u.reporting, u.waitTime(logStallMax))
	defer cancel()
	where := "at"
	if missing > 0 && u.send(ctx, size-int64(len(end)), end) {
		missing, where = missing-int64(len(end)), "before"
	}
	if missing > 0 {
		message := fmt.Sprintf("agwp: the log could not be uploaded in time, so up to %d bytes %s its end are missing", missing, where)
		slog.Warn(message, "job_id", u.claim.job.JobId)
	}
}

func (u *logUploader) upload() {
	for pending := u.pendingOrIdle(); pending > 0; pending = u.pendingOrIdle() {
		if pending < logPieceBytes {
			// The server rejects output after the timeout, so the last output is sent almost immediately.
			select {
			case <-time.After(min(logDelay, max(logFinalDelay, u.claim.untilTimeout()-logFinalPeriod))):
			case <-u.open.Done():
			case <-u.hurry:
			}
		}
		u.mutex.Lock()
		offset, data := u.buffer.take()
		u.mutex.Unlock()
		if u.send(u.sending, offset, data) {
			u.mutex.Lock()
			u.uploaded = offset + int64(len(data))
			u.mutex.Unlock()
			select {
			case u.progress <- struct{}{}:
			default:
			}
		}
	}
}

// pendingOrIdle returns how many bytes await upload. If there are none, the calling goroutine must end.
func (u *logUploader) pendingOrIdle() int {
	u.mutex.Lock()
	defer u.mutex.Unlock()
	if u.sending.Err() != nil {
		u.buffer = logBuffer{}
	}
	if u.buffer.pending() == 0 {
		close(u.idle)
		u.idle = nil
	}
	return u.buffer.pending()
}

// send retries until ctx ends, and returns whether the server accepted the data.
func (u *logUploader) send(ctx context.Context, offset int64, data []byte) bool {
	request := AppendJobLogRequest{Worker: u.claim.label, FencingToken: Ptr(u.claim.fencingToken()), Offset: uint64(offset), Data: data}
	for ctx.Err() == nil {
		_, err := u.client.AppendJobLog(ctx, u.claim.job.JobId, request)
		if err == nil {
			return true
		}
		if ctx.Err() != nil || mayPass(err) {
			sleep(ctx, max(logRetryPause, retryAfter(err)))
			continue
		}
		u.abort()
		var lost *LostClaimError
		if !errors.As(err, &lost) {
			slog.Warn("agwp: the server rejected the log, so further output is discarded", "job_id", u.claim.job.JobId, "error", err)
		}
		break
	}
	return false
}
