package agwp

import (
	"bytes"
	"context"
	"errors"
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
	logFlushMax    = 5 * time.Second
)

// logBuffer holds the output that awaits upload: the start of the log and the newest bytes.
type logBuffer struct {
	head, tail bytes.Buffer
	written    int64
}

func (b *logBuffer) pending() int {
	return b.head.Len() + b.tail.Len()
}

func (b *logBuffer) add(data []byte) {
	room := int(min(int64(len(data)), max(0, logHeadBytes-b.written)))
	b.head.Write(data[:room])
	newest := data[max(room, len(data)-logTailBytes):]
	b.tail.Next(max(0, b.tail.Len()+len(newest)-logTailBytes))
	b.tail.Write(newest)
	b.written += int64(len(data))
}

// take removes the next piece and returns it with its offset.
func (b *logBuffer) take() (offset uint64, piece []byte) {
	part, end := &b.tail, b.written
	if b.head.Len() > 0 {
		part, end = &b.head, min(b.written, logHeadBytes)
	}
	offset = uint64(end - int64(part.Len()))
	return offset, bytes.Clone(part.Next(logPieceBytes))
}

// logUploader buffers the output of one attempt and uploads it in the background. It has a goroutine only while output awaits upload.
type logUploader struct {
	client *Client
	claim  *claim
	// open ends when no more output is accepted, and sending when uploads are abandoned.
	open, sending     context.Context
	closeInput, abort context.CancelFunc

	mutex  sync.Mutex
	buffer logBuffer
	// idle is nil without a goroutine, and is closed when the goroutine ends.
	idle chan struct{}
}

func newLogUploader(ctx context.Context, client *Client, c *claim) *logUploader {
	u := &logUploader{client: client, claim: c}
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

// close waits a bounded time for the remaining output to be uploaded.
func (u *logUploader) close() {
	defer u.abort()
	u.closeInput()
	u.mutex.Lock()
	idle := u.idle
	u.mutex.Unlock()
	if idle == nil {
		return
	}
	select {
	case <-idle:
	// A stalled upload must leave time to report the outcome before the timeout.
	case <-time.After(min(logFlushMax, u.claim.untilTimeout()/2)):
	}
}

func (u *logUploader) upload() {
	for pending := u.pendingOrIdle(); pending > 0; pending = u.pendingOrIdle() {
		if pending < logPieceBytes {
			// The server rejects output after the timeout, so the last output is sent almost immediately.
			sleep(u.open, min(logDelay, max(logFinalDelay, u.claim.untilTimeout()-logFinalPeriod)))
		}
		u.mutex.Lock()
		offset, data := u.buffer.take()
		u.mutex.Unlock()
		u.send(AppendJobLogRequest{Worker: u.claim.label, FencingToken: Ptr(u.claim.fencingToken()), Offset: offset, Data: data})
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

func (u *logUploader) send(request AppendJobLogRequest) {
	for u.sending.Err() == nil {
		_, err := u.client.AppendJobLog(u.sending, u.claim.job.JobId, request)
		if err == nil {
			return
		}
		if mayPass(err) {
			sleep(u.sending, max(logRetryPause, retryAfter(err)))
			continue
		}
		u.abort()
		var lost *LostClaimError
		if !errors.As(err, &lost) && !isOfNoOperation(err) {
			slog.Warn("agwp: the server rejected the log, so further output is discarded", "job_id", u.claim.job.JobId, "error", err)
		}
	}
}
