//go:build bench

package bench

import (
	"fmt"
	"os"
	"strings"
	"sync/atomic"
	"time"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
)

// samplingInterval is much shorter than the time that Go takes to return freed memory to the kernel.
const samplingInterval = 20 * time.Millisecond

// memorySampler tracks the highest anonymous resident memory (RssAnon) of a process, for which Linux keeps no peak.
// That figure excludes the pages of the program file, which the kernel can reclaim.
type memorySampler struct {
	peakKiB atomic.Int64
}

// sampleMemory samples a process until it exits.
func sampleMemory(p *process.Process) *memorySampler {
	sampler := &memorySampler{}
	go func() {
		ticker := time.NewTicker(samplingInterval)
		defer ticker.Stop()
		for {
			select {
			case <-p.Done():
				return
			case <-ticker.C:
				sampler.peakKiB.Store(max(sampler.peakKiB.Load(), anonymousKiB(p.PID())))
			}
		}
	}()
	return sampler
}

// anonymousKiB returns the RssAnon of a process, or 0 if it cannot be read, as after the process has exited.
func anonymousKiB(pid int) int64 {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		return 0
	}
	_, after, _ := strings.Cut(string(text), "RssAnon:")
	var kib int64
	if _, err = fmt.Sscan(after, &kib); err != nil {
		return 0
	}
	return kib
}

// peakMemory returns the highest anonymous resident memory of the operator so far, in MiB.
func (o *operator) peakMemory() float64 {
	kib := o.memory.peakKiB.Load()
	o.Expect(kib).To(BeNumerically(">", 0), "RssAnon in /proc, which needs Linux")
	return float64(kib) / 1024
}
