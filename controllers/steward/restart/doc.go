// Package restart determines whether a database, cache or queue still has to restart because the operator has changed
// it. The status conditions of an Application cannot tell: they stay True before the restart begins, and while other
// instances keep the service available.
//
// A migration waits for such a restart, because it would lose its connection. So does the kubectl plugin when it waits
// for a change.
package restart
