package agwptest

import "syscall"

// A test that runs out of time, or whose goroutine panics, cleans nothing up.
func endsWithItsParent() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
}
