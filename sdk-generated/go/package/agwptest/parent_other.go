//go:build !linux

package agwptest

import "syscall"

// Only Linux is asked for that.
func endsWithItsParent() *syscall.SysProcAttr {
	return nil
}
