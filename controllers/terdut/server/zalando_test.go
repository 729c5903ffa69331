package server_test

import (
	"context"
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/server"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

const (
	zalandoSuffix = ".credentials.postgresql.acid.zalan.do"
	theCluster    = "postgresql home/pg"
	// passwordSecret is Zalando's Secret for the user terdut of theCluster.
	passwordSecret = "terdut.pg" + zalandoSuffix
	byReference    = "database: {postgresClusterRef: {name: pg}}"
)

// byDSN returns the database field of a server that combines a DSN with Zalando's Secret.
func byDSN(dsn string, fields ...string) string {
	fields = append(fields, "passwordSecretRef: {name: "+passwordSecret+"}")
	return fmt.Sprintf("database: {dsn: %q, %s}", dsn, strings.Join(fields, ", "))
}

// addZalandoCluster creates a running cluster. Each database belongs to a user of the same name, who has a Secret.
func (s *site) addZalandoCluster(name string, databases ...string) {
	var owners []string
	for _, database := range databases {
		owners = append(owners, database+": "+database)
		s.create("v1", "Secret home/"+database+"."+name+zalandoSuffix, loginOf(database))
	}
	s.create("acid.zalan.do/v1", "postgresql home/"+name, "spec: {databases: {"+strings.Join(owners, ", ")+"}}")
	s.report("postgresql home/"+name, "PostgresClusterStatus: Running")
}

// loginOf returns the data of Zalando's Secret for a user.
func loginOf(user string) string {
	encode := base64.StdEncoding.EncodeToString
	return fmt.Sprintf("data: {username: %q, password: %q}", encode([]byte(user)), encode([]byte("password of "+user)))
}

// rotateTo writes another user and password into passwordSecret.
func (s *site) rotateTo(user string) { s.patch("Secret home/"+passwordSecret, loginOf(user)) }

// connection returns the DSN of the server's pods, followed by " as <secret>/<key>" if they read the user from a Secret.
func (s *site) connection() string {
	var dsn, user string
	for _, v := range s.podTemplate().Spec.Containers[0].Env {
		if v.Name == wire.EnvDatabaseURL {
			dsn = v.Value
		}
		if v.Name == "PGUSER" && v.ValueFrom != nil {
			user = " as " + v.ValueFrom.SecretKeyRef.Name + "/" + v.ValueFrom.SecretKeyRef.Key
		}
	}
	return dsn + user
}

func (s *site) databaseMessage() string {
	return meta.FindStatusCondition(s.server().Status.Conditions, v1alpha1.ConditionDatabaseReady).Message
}

func TestZalandoDatabaseIsKept(t *testing.T) {
	s := newSite(t)
	s.addZalandoCluster("pg", "terdut")
	s.install(byReference)
	before := s.podTemplate()

	s.patch(theCluster, "spec: {databases: {grafana: grafana}}")
	s.Expect(s.condition("Ready")).To(HavePrefix("True"))
	s.Expect(s.podTemplate()).To(Equal(before))
	s.patch(theServer, "spec: {image: {tag: v9.9.9}}")
	s.Expect(s.podTemplate().Spec.Containers[0].Image).To(HaveSuffix(":v9.9.9"))
	before = s.podTemplate()

	// The operator must not fall back to the only remaining database, although the server could log in to it.
	s.create("v1", "Secret home/grafana.pg"+zalandoSuffix, loginOf("grafana"))
	s.patch(theCluster, "spec: {databases: {terdut: null}}")
	s.Expect(s.condition("DatabaseReady")).To(Equal("False DatabaseNotFound"))
	s.Expect(s.databaseMessage()).To(ContainSubstring(`does not declare the database "terdut" that the server uses`))
	s.Expect(s.podTemplate()).To(Equal(before))

	s.patch(theCluster, "spec: {databases: {terdut: terdut}}")
	s.Expect(s.condition("Ready")).To(HavePrefix("True"))
	s.Expect(s.podTemplate()).To(Equal(before))

	// An explicit database takes precedence, and stays in use when the field is removed.
	for _, database := range []string{"grafana", "null"} {
		s.patch(theServer, "spec: {database: {postgresClusterRef: {database: "+database+"}}}")
		s.Expect(s.condition("Ready")).To(HavePrefix("True"))
		s.Expect(s.connection()).To(HavePrefix("postgres://pg.home.svc:5432/grafana?"))
	}
}

func TestZalandoDatabaseIsChosenAgain(t *testing.T) {
	s := newSite(t)
	s.addZalandoCluster("pg", "terdut")
	s.addZalandoCluster("pg2", "pager")
	s.install(byReference)
	s.patch(theServer, "spec: {database: {postgresClusterRef: {name: pg2}}}")
	s.Expect(s.connection()).To(HavePrefix("postgres://pg2.home.svc:5432/pager?"), "another cluster")

	s.patch("postgresql home/pg2", "spec: {databases: {grafana: grafana}}")
	s.delete(theDeployment)
	s.Expect(s.condition("DatabaseReady")).To(Equal("False DatabaseNotFound"))
	s.Expect(s.databaseMessage()).To(ContainSubstring("Select one of them"), "no Deployment")
}

func TestZalandoDatabaseOfAFormerDSN(t *testing.T) {
	for host, want := range map[string]string{
		"pg":                             "True Connected",
		"pg.home:5432":                   "True Connected",
		"pg.home.svc.cluster.local:5432": "True Connected",
		"pg.other.svc":                   "False DatabaseNotFound",
		"pg.home.example.com":            "False DatabaseNotFound",
	} {
		s := newSite(t)
		s.addZalandoCluster("pg", "grafana", "terdut")
		s.install(`database: {dsn: "postgres://terdut@` + host + `/terdut"}`)
		s.patch(theServer, "spec: {database: {dsn: null, postgresClusterRef: {name: pg}}}")
		s.Expect(s.condition("DatabaseReady")).To(Equal(want), host)
		s.Expect(s.connection()).To(ContainSubstring("/terdut"), host)
	}
}

// A DSN in extraEnv must not influence which database of the referenced Zalando cluster is selected.
func TestZalandoDatabaseIgnoresExtraEnv(t *testing.T) {
	s := newSite(t)
	s.addZalandoCluster("pg", "terdut")
	s.install(byReference, "extraEnv: [{name: "+wire.EnvDatabaseURL+", value: 'postgres://pg.home.svc/undeclared'}]")
	s.Expect(s.condition("Ready")).To(HavePrefix("True"))
}

// withoutZalandoAccess is a client that may not read postgresql objects.
type withoutZalandoAccess struct{ client.Client }

func (c withoutZalandoAccess) Get(ctx context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	if o.GetObjectKind().GroupVersionKind().Kind == "postgresql" {
		return apierrors.NewForbidden(schema.GroupResource{Resource: "postgresqls"}, key.Name, nil)
	}
	return c.Client.Get(ctx, key, o)
}

func TestPreviewKeepsTheZalandoDatabase(t *testing.T) {
	s := newSite(t)
	s.addZalandoCluster("pg", "terdut")
	s.install(byReference)
	s.patch(theCluster, "spec: {databases: {grafana: grafana}}")
	for _, user := range []client.Client{s.user, withoutZalandoAccess{s.user}} {
		changes, err := server.Preview(s.ctx, preview.NewCluster(user, user.Scheme(), nil), "", s.server(), s.edited(forAll))
		s.Expect(actionsOf(changes), err).To(HaveKeyWithValue("Deployment", preview.Unchanged))
	}
}

func TestDSNFollowsARenamedZalandoUser(t *testing.T) {
	for dsn, want := range map[string]string{
		"postgres://terdut@pg/terdut":                       "postgres://pg/terdut",
		"postgres://terdut261201@pg/terdut":                 "postgres://pg/terdut",
		"postgresql://terdut@a:5432,b/terdut?sslmode=allow": "postgresql://a:5432,b/terdut?sslmode=allow",
		"postgres://pg/terdut?user=terdut&sslmode=require":  "postgres://pg/terdut?sslmode=require",
	} {
		s := newSite(t)
		s.addZalandoCluster("pg", "terdut")
		s.install(byDSN(dsn))
		s.rotateTo("terdut270103")
		s.Expect(s.connection()).To(Equal(want + " as " + passwordSecret + "/username"))
		s.Expect(s.condition("Ready")).To(HavePrefix("True"), dsn)
	}
}

// Operator version 0.9 passed each of these DSNs to the pods unchanged, and they worked. Rewriting them would restart
// the pods when the operator is upgraded.
func TestWorkingDSNIsNotRewritten(t *testing.T) {
	const fromSecret = "extraEnv: [{name: PGUSER, valueFrom: {secretKeyRef: {name: " + passwordSecret + ", key: username}}}]"
	for name, c := range map[string]struct{ dsn, user, extraEnv string }{
		"no rotation yet":         {"postgres://terdut@pg/terdut", "terdut", "extraEnv: []"},
		"the DSN was corrected":   {"postgres://terdut270103@pg/terdut", "terdut270103", "extraEnv: []"},
		"another role":            {"postgres://pager@pg/terdut", "terdut", "extraEnv: []"},
		"the user is in PGUSER":   {"postgres://pg/terdut", "terdut270103", fromSecret},
		"the user is named twice": {"postgres://terdut@pg/terdut", "terdut", fromSecret},
	} {
		s := newSite(t)
		s.addZalandoCluster("pg", "terdut")
		s.rotateTo(c.user)
		s.install(byDSN(c.dsn), c.extraEnv)
		s.Expect(s.podTemplate().Spec.Containers[0].Env).
			To(ContainElement(corev1.EnvVar{Name: wire.EnvDatabaseURL, Value: c.dsn}), name)
	}
}

func TestRenamedUserWithoutRestartOnRotation(t *testing.T) {
	s := newSite(t)
	s.addZalandoCluster("pg", "terdut")
	s.install(byDSN("postgres://terdut@pg/terdut", "restartOnRotation: false"))
	before := s.podTemplate()
	s.rotateTo("terdut270103")
	s.Expect(s.podTemplate()).To(Equal(before), "the pod still works with the previous login")

	// The pod is replaced, and its successor cannot log in.
	s.podsRun = false
	deployment := world.View[appsv1.Deployment](s.world, idOf(theDeployment))
	s.world.SetTypedStatus(idOf(theDeployment), &appsv1.DeploymentStatus{ObservedGeneration: deployment.Generation, Replicas: 1})
	s.settle()
	s.Expect(s.connection()).To(Equal("postgres://pg/terdut as " + passwordSecret + "/username"))

	s.podsRun = true
	s.settle()
	before = s.podTemplate()
	// Zalando returns to the original username when password rotation is turned off.
	for _, user := range []string{"terdut270403", "terdut"} {
		s.rotateTo(user)
		s.Expect(s.podTemplate()).To(Equal(before), user)
	}
}

// The Zalando cluster does not have to be in the server's namespace, because its Secret may have been copied from
// another namespace.
func TestDSNNeedsNoZalandoCluster(t *testing.T) {
	s := newSite(t)
	s.create("v1", "Secret home/"+passwordSecret, loginOf("terdut"))
	s.install(byDSN("postgres://terdut@pg.databases/terdut"))
	s.Expect(s.condition("Ready")).To(HavePrefix("True"))
}
