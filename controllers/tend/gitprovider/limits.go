package gitprovider

import (
	"cmp"
	"fmt"
	"iter"

	"git.ryuvia.com/niklas/terdut-operator/internal/jsonlimit"
)

// maxElements limits the list elements in one response, and the items in all pages of one list. GitHub lists at most
// 3,000 files of a pull request.
const maxElements = 5000

var responseLimits = jsonlimit.Limits{Bytes: 16 << 20, Elements: maxElements}

// CheckLength returns an error if the pages of a list together contain too many items.
func CheckLength(items int) error {
	if items > maxElements {
		return fmt.Errorf("the operator cannot process the Git server's response, because the returned list has more "+
			"than %d items", maxElements)
	}
	return nil
}

// Limited returns the items of a paginated list, and ends with an error if there are too many.
func Limited[T any](items iter.Seq2[T, error]) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		count := 0
		for item, err := range items {
			count++
			err = cmp.Or(err, CheckLength(count))
			if !yield(item, err) || err != nil {
				return
			}
		}
	}
}
