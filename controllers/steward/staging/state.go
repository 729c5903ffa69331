package staging

import (
	"cmp"
	"fmt"
	"strings"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// State tells why a database does not run its catalog's image, or why its updates are not staged.
type State string

// These are the states of a database with a pending image. The table waits describes each of them.
const (
	Untested    State = "Untested"
	Testing     State = "Testing"
	TestFailed  State = "TestFailed"
	TestStuck   State = "TestStuck"
	Queued      State = "Queued"
	Updating    State = "Updating"
	Overdue     State = "Overdue"
	Failed      State = "Failed"
	Held        State = "Held"
	Halted      State = "Halted"
	Blocked     State = "Blocked"
	Paused      State = "Paused"
	Suspended   State = "Suspended"
	Unhealthy   State = "Unhealthy"
	Upgrading   State = "Upgrading"
	Migrating   State = "Migrating"
	CuttingOver State = "CuttingOver"
)

// These are the states of a database whose updates are not staged. The table obstacles describes each of them.
const (
	UnreadableCatalog State = "UnreadableCatalog"
	UnsupportedTag    State = "UnsupportedTag"
	CatalogExtensions State = "CatalogExtensions"
	PausedBeforePin   State = "PausedBeforePin"
)

// The texts never name another namespace, because the database's own team reads them.
var waits = map[State]string{
	Untested:    "its test starts after those of other databases",
	Testing:     "it is being tested",
	TestFailed:  "it failed its test. See kubectl -n $namespace logs job/$test",
	TestStuck:   "its test does not finish. Check its Job and that Job's pod, starting with kubectl -n $namespace describe job/$test",
	Queued:      "the database is waiting for its turn",
	Updating:    "the database is restarting with it",
	Overdue:     "the database has been restarting with it for more than 15 minutes",
	Failed:      "an instance could not run it, so the database has returned to its previous image",
	Held:        "another database in this namespace has failed to start with it",
	Halted:      "updates are halted, because databases in two namespaces have failed to start with it",
	Blocked:     "the operator's requests keep failing. See kubectl -n $namespace events --types=Warning",
	Paused:      "the Application is paused",
	Suspended:   "the database is hibernated",
	Unhealthy:   "the update waits until all instances are ready",
	Upgrading:   "the update waits for the major upgrade",
	Migrating:   "the update waits for a migration",
	CuttingOver: "the update waits for a cutover to or from this database",
}

var obstacles = map[State]string{
	UnreadableCatalog: "the operator cannot read a ClusterImageCatalog with an image for this PostgreSQL version",
	UnsupportedTag:    "the tag of the catalog's image does not begin with the PostgreSQL major version",
	CatalogExtensions: "the catalog also supplies the images of its extensions",
	PausedBeforePin:   "the Application has been paused since before its image could be pinned",
}

// Describe returns a sentence about the image that is pending for a database, and a warning if the updates of that
// database are not staged. Either result may be empty.
func Describe(cluster *cnpg.Cluster) (string, warning.Warning) {
	state := State(cluster.Annotations[AnnotationState])
	if obstacle, found := obstacles[state]; found {
		effect := "the database restarts as soon as its image catalog changes, without a test of the new image"
		if cluster.Spec.ImageName != "" {
			effect = "the database receives no updates from its image catalog"
		}
		return "", warning.Hint("%s, because %s", effect, obstacle)
	}
	wait, found := waits[state]
	if !found {
		return "", warning.Warning{}
	}
	names := strings.NewReplacer("$namespace", cluster.Namespace, "$test", testRef(cluster).Name)
	image := cmp.Or(cluster.Annotations[AnnotationPending], "update")
	return fmt.Sprintf("the image %s is pending: %s", image, names.Replace(wait)), warning.Warning{}
}
