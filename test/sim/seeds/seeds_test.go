package main

import "testing"

// TestSeeds checks that the code which the seeds change exists.
func TestSeeds(t *testing.T) {
	seeds, root, err := all()
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range seeds {
		if _, err := s.sow(root); err != nil {
			t.Error(err)
		}
	}
}
