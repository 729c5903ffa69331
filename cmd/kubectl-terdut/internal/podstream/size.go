package podstream

import (
	"os"
	"time"

	"golang.org/x/term"
	"k8s.io/client-go/tools/remotecommand"
)

// sizeInterval is how often the size of the local terminal is polled. Polling is used because not every operating
// system sends a signal when the terminal is resized.
const sizeInterval = 250 * time.Millisecond

// sizes is a remotecommand.TerminalSizeQueue that reports the initial size of the local terminal and every later
// change.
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
