// Package stewardtest has the fixture of the unit tests of steward: an Application and a snapshot, which a test changes as
// the cluster would. It renders with all parts, so a part imports it from its external test package.
package stewardtest
