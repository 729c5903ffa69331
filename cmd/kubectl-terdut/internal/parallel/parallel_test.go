package parallel

import (
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
)

func countdown(n int) (items []int) {
	for i := n; i > 0; i-- {
		items = append(items, i)
	}
	return items
}

func TestMapIsBoundedAndKeepsTheOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		items := countdown(3 * Limit)
		var started atomic.Int64
		go func() {
			synctest.Wait()
			if started.Load() != Limit {
				t.Errorf("%d calls run at a time", started.Load())
			}
		}()
		g.Expect(Map(items, func(n int) (int, error) {
			started.Add(1)
			<-time.After(time.Duration(n) * time.Second)
			return n, nil
		})).To(Equal(items))
	})
}

func TestMapReturnsTheErrorOfTheFirstItemAndStops(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		var started atomic.Int64
		_, err := Map(countdown(1000), func(n int) (int, error) {
			started.Add(1)
			<-time.After(time.Duration(n) * time.Second)
			return 0, fmt.Errorf("item %d", n)
		})
		g.Expect(err).To(MatchError("item 1000"))
		g.Expect(started.Load()).To(BeNumerically("<=", Limit+1))
	})
}
