package agwp

import "sync"

// activity counts running work. Unlike a sync.WaitGroup, it allows additions during a wait, and a wait can be part of a select.
type activity struct {
	mutex sync.Mutex
	count int
	idle  chan struct{}
}

func (a *activity) add(delta int) {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	if a.count += delta; a.count <= 0 && a.idle != nil {
		close(a.idle)
		a.idle = nil
	}
}

// busy returns nil if nothing is running, and otherwise a channel that is closed when that is the case.
func (a *activity) busy() <-chan struct{} {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	if a.count > 0 && a.idle == nil {
		a.idle = make(chan struct{})
	}
	return a.idle
}
