// Package stewardtest provides the fixture for the unit tests of the Application controller. A [Fixture] contains an
// Application and a snapshot of the cluster, which a test modifies to simulate events in the cluster.
//
// The fixture imports every package under parts in order to render all children. To avoid an import cycle, those
// packages must use it from an external test package.
package stewardtest
