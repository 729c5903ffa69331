// Package gitea runs a real Gitea server for tests. Each server listens on a free port, by default on the loopback
// interface, and stores its data with SQLite in a temporary directory. It starts with an administrator, and with an
// organization whose team is allowed to approve and merge pull requests.
//
// test/programs/install.sh installs the Gitea binary. Gitea does not run as root, so it runs as the user "nobody" if
// the tests run as root. [Gitea.Stop] terminates the server and removes its directory. On Linux, the server is also
// killed when the test process exits.
package gitea
