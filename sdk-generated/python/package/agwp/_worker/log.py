"""Buffers the output of one attempt and uploads it in the background."""

from __future__ import annotations

import contextlib
import logging
import threading
import time

from agwp._client import Client
from agwp._errors import AgwpError, LostClaim, may_pass, retry_after
from agwp._generated.messages import AppendJobLogRequest, Job
from agwp._worker.lazy import Lazy

_log = logging.getLogger("agwp")
_HEAD_BYTES = 5 << 20
_TAIL_BYTES = 5 << 20
# Encoded as Base64, a piece still fits the 1 MiB body limit that proxies commonly have.
_PIECE_BYTES = 512 << 10
_DELAY_SECONDS = 0.5
_FINAL_DELAY_SECONDS = 0.05
_FINAL_SECONDS = 1.0
_RETRY_SECONDS = 1.0
# The flush and the upload of the end together fit in the 30 seconds that a closing worker waits.
_FLUSH_SECONDS = 20.0
_STALL_SECONDS = 5.0
_END_BYTES = 32 << 10


class _Buffer:
    """The output that awaits upload: the start of the log and the newest bytes. Not thread-safe."""

    def __init__(self) -> None:
        self._head = bytearray()
        self._tail = bytearray()
        self._end = bytearray()
        self._written = 0

    def __len__(self) -> int:
        return len(self._head) + len(self._tail)

    @property
    def written(self) -> int:
        return self._written

    def add(self, data: bytes) -> None:
        room = max(0, _HEAD_BYTES - self._written)
        self._head += data[:room]
        self._tail += data[max(room, len(data) - _TAIL_BYTES) :]
        del self._tail[:-_TAIL_BYTES]
        self._end += data[-_END_BYTES:]
        del self._end[:-_END_BYTES]
        self._written += len(data)

    def take(self) -> tuple[int, bytes]:
        """Removes the next piece and returns it with its offset."""
        part, end = (self._head, min(self._written, _HEAD_BYTES)) if self._head else (self._tail, self._written)
        offset, piece = end - len(part), bytes(part[:_PIECE_BYTES])
        del part[:_PIECE_BYTES]
        return offset, piece

    def take_end(self) -> tuple[int, bytes]:
        """Removes all output, and returns the last bytes of the log with their offset, even if they were taken before."""
        self.clear()
        return self._written - len(self._end), bytes(self._end)

    def clear(self) -> None:
        self._head.clear()
        self._tail.clear()


class LogUploader:
    """Has a thread only while output awaits upload. ``deadline`` is the ``time.monotonic()`` of the attempt's timeout, or infinity."""

    _changed = Lazy(threading.Condition)
    _buffer = Lazy(_Buffer)

    def __init__(self, client: Client, job: Job, label: str, deadline: float) -> None:
        self._client = client
        self._job = job
        self._label = label
        self._deadline = deadline
        self._is_used = False
        self._uploaded = 0
        self._uploading = False
        self._flushes = 0
        self._closed = False
        self._stopped = False

    def write(self, data: bytes) -> None:
        self._is_used = True
        with self._changed:
            if not self._closed:
                self._buffer.add(data)
                self._start()

    def flush(self) -> None:
        """Uploads the output so far, and keeps the log open. Gives up if that stalls or takes too long."""
        with self._changed:
            self._flushes += 1
            try:
                self._changed.notify_all()
                self._start()
                size, until = self._buffer.written, time.monotonic() + self._wait_seconds(_FLUSH_SECONDS)
                while self._uploading and self._uploaded < size and self._await_progress(min(_STALL_SECONDS, until - time.monotonic())):
                    pass
            finally:
                self._flushes -= 1

    def close(self) -> None:
        """Uploads the remaining output. If that stalls or takes too long, sends only the end, so that the log shows a gap and the final error."""
        if self._close_unused():
            return
        with self._changed:
            if not self._uploading and not self._buffer:
                self._stopped = True
                return
            self._changed.notify_all()
            self._start()
            until = time.monotonic() + self._wait_seconds(_FLUSH_SECONDS)
            while self._uploading and self._await_progress(min(_STALL_SECONDS, until - time.monotonic())):
                pass
            missing, where = self._skip_to_end() if self._uploading or self._buffer else (0, "")
            self.stop()
        if missing > 0:
            _log.warning("job %s: the log could not be uploaded in time, so up to %d bytes %s its end are missing", self._job.job_id, missing, where)

    def _close_unused(self) -> bool:
        """Rejects later output, and returns whether there was none. Needs no lock: ``write`` sets ``_is_used`` before it reads ``_closed``."""
        self._closed = True
        return not self._is_used

    def _wait_seconds(self, limit: float) -> float:
        # A slow upload must leave time to report the outcome before the timeout.
        return min(limit, (self._deadline - time.monotonic()) / 2)

    def _await_progress(self, seconds: float) -> bool:
        before = self._uploaded
        return self._changed.wait_for(lambda: self._uploaded > before or not self._uploading, seconds)

    def _skip_to_end(self) -> tuple[int, str]:
        """Returns how many bytes may be missing, and whether they are before or at the end."""
        uploaded, (offset, data) = self._uploaded, self._buffer.take_end()
        size = offset + len(data)
        # A request in flight cannot be aborted, so the end needs its own thread.
        with contextlib.suppress(RuntimeError):
            threading.Thread(target=self._send, args=(offset, data), name="agwp-log", daemon=True).start()
        self._changed.wait_for(lambda: self._uploaded >= size or self._stopped, self._wait_seconds(_STALL_SECONDS))
        return (offset - uploaded, "before") if self._uploaded >= size else (size - uploaded, "at")

    def stop(self) -> None:
        """Discards the remaining output and all later output."""
        if self._close_unused() or self._stopped:
            return
        with self._changed:
            self._stopped = True
            self._buffer.clear()
            self._changed.notify_all()

    def _start(self) -> None:
        if self._buffer and not self._uploading:
            # If the system has no thread to spare, the next write tries again.
            with contextlib.suppress(RuntimeError):
                threading.Thread(target=self._upload, name="agwp-log", daemon=True).start()
                self._uploading = True

    def _upload(self) -> None:
        while (piece := self._next_piece()) is not None:
            self._send(*piece)

    def _next_piece(self) -> tuple[int, bytes] | None:
        with self._changed:
            if 0 < len(self._buffer) < _PIECE_BYTES:
                # The server rejects output after the timeout, so the last output is sent almost immediately.
                delay = min(_DELAY_SECONDS, max(_FINAL_DELAY_SECONDS, self._deadline - _FINAL_SECONDS - time.monotonic()))
                self._changed.wait_for(lambda: self._closed or self._flushes > 0, delay)
            if not self._buffer:
                self._uploading = False
                self._changed.notify_all()
                return None
            return self._buffer.take()

    def _send(self, offset: int, data: bytes) -> None:
        request = AppendJobLogRequest(worker=self._label, fencing_token=self._job.attempts, offset=offset, data=data)
        while not self._stopped:
            try:
                self._client.append_job_log(self._job.job_id, request)
                with self._changed:
                    self._uploaded = max(self._uploaded, offset + len(data))
                    self._changed.notify_all()
                return
            except AgwpError as error:
                if may_pass(error):
                    with self._changed:
                        self._changed.wait_for(lambda: self._stopped, max(_RETRY_SECONDS, retry_after(error)))
                    continue
                self.stop()
                if not isinstance(error, LostClaim):
                    _log.warning("job %s: the server rejected the log, so further output is discarded: %s", self._job.job_id, error)


class LogWriter:
    """The log of a job's current attempt. Use it like a file, for example ``print("building", file=job.log)``. Threads may share it."""

    def __init__(self, uploader: LogUploader) -> None:
        self._uploader = uploader

    def write(self, data: str | bytes) -> int:
        """Appends bytes, or a string as UTF-8, and returns ``len(data)``. It never waits for the network and never fails.

        The worker uploads the output within a second. Output written after the handler has returned or the claim is lost is discarded.
        """
        self._uploader.write(data.encode("utf-8", "replace") if isinstance(data, str) else data)
        return len(data)

    def flush(self) -> None:
        """Does nothing, because the worker uploads output by itself. ``print`` and ``logging`` call it."""
