package agwp

import (
	"context"
	"os"
	"os/signal"
	"syscall"
)

// RunUntilSignal is [Worker.Run], except that SIGTERM and SIGINT also shut the worker down. It returns nil after a graceful shutdown, and
// otherwise the error of Run. After a second signal, it stops waiting and returns an error that names the unfinished jobs. On an error, exit
// with a non-zero status.
func (w *Worker) RunUntilSignal(ctx context.Context) error {
	signals := make(chan os.Signal, 2)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	defer signal.Stop(signals)
	go func() {
		for _, react := range []func(){w.stopClaiming, w.stopWaiting} {
			select {
			case <-signals:
				react()
			case <-w.ended:
				return
			}
		}
	}()
	return w.Run(ctx)
}
