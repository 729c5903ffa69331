// Package rollout answers which revision runs: the wanted revision, or an earlier one while the wanted revision waits for
// its migration, cannot start, or is rolled back.
package rollout
