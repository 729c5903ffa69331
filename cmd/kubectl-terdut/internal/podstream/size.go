package podstream

import (
	"os"
	"time"

	"golang.org/x/term"
	"k8s.io/client-go/tools/remotecommand"
)

// sizeInterval is the time between two looks at the terminal. Not all systems have a signal for a new size.
const sizeInterval = 250 * time.Millisecond

// sizes reports the size of the terminal, and each change of it.
type sizes struct {
	done <-chan struct{}
	last remotecommand.TerminalSize
}

func (s *sizes) Next() *remotecommand.TerminalSize {
	for {
		width, height, err := term.GetSize(int(os.Stdout.Fd()))
		if size := (remotecommand.TerminalSize{Width: uint16(width), Height: uint16(height)}); err == nil && size != s.last {
			s.last = size
			return &size
		}
		select {
		case <-s.done:
			return nil
		case <-time.After(sizeInterval):
		}
	}
}
