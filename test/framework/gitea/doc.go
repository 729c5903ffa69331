// Package gitea starts a real Gitea for tests: a server of its own on a free loopback port, with SQLite in a temporary
// directory, an administrator, and an organisation whose team may approve and merge.
//
// test/programs/install.sh installs it. Gitea refuses to run as root, so under root it runs as nobody. It ends with [Gitea.Stop],
// and on Linux with the calling process in every case; its directory goes with it.
package gitea
