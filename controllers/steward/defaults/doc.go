// Package defaults numbers the sets of defaults whose change restarts pods, and says what each set changes. An upgrade of
// the operator restarts nothing, because a child keeps its set until something else restarts it.
package defaults
