// Package postgres determines how a terdut-server logs in to a PostgreSQL cluster that CloudNativePG or the Zalando
// postgres-operator runs. Start with [Read] and [LoginOf].
package postgres

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/optional"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Kind describes the custom resource with which a PostgreSQL operator represents a database cluster.
type Kind struct {
	schema.GroupVersionKind
	// field is the path of the TerdutServer field that refers to the cluster, and operator is the name of the
	// PostgreSQL operator. Both are used in messages.
	field, operator string
}

// Login contains the connection details for one database of a cluster.
type Login struct {
	Service, Database, User string
	// PasswordSecret and CASecret are the names of Secrets. CASecret is empty if the cluster does not specify a
	// certificate authority.
	PasswordSecret, CASecret string
}

// ClusterOf returns the kind of PostgreSQL cluster that spec.database refers to, and the reference. The reference is
// nil if the spec does not refer to a cluster.
func ClusterOf(spec *v1alpha1.ServerDatabase) (Kind, *v1alpha1.DatabaseClusterRef) {
	if spec.CNPGClusterRef != nil {
		return CNPG, spec.CNPGClusterRef
	}
	return Zalando, spec.PostgresClusterRef
}

// Read returns the cluster of a TerdutServer, whose spec must refer to one.
func Read(ctx context.Context, api client.Reader, server *v1alpha1.TerdutServer) (*unstructured.Unstructured, error) {
	kind, ref := ClusterOf(&server.Spec.Database)
	cluster := &unstructured.Unstructured{}
	cluster.SetGroupVersionKind(kind.GroupVersionKind)
	name := client.ObjectKey{Namespace: server.Namespace, Name: ref.Name}
	switch err := api.Get(ctx, name, cluster); {
	case apply.NotServed(err):
		return nil, databaseProblem(v1alpha1.ReasonCRDNotInstalled,
			"%s requires %s, which is not installed. Install it, or set spec.database.dsn instead",
			kind.field, kind.operator)
	case apierrors.IsNotFound(err):
		return nil, databaseProblem(v1alpha1.ReasonClusterNotReady,
			"%s %q does not exist in this namespace: create it, or correct %s.name", kind.Kind, ref.Name, kind.field)
	case err != nil:
		return nil, fmt.Errorf("read %s %s: %w", kind.Kind, name, err)
	}
	return cluster, nil
}

// LoginOf returns the connection details for the cluster that the spec refers to. inUse is the database that the server
// currently uses in a Zalando cluster, or "" if there is none.
func LoginOf(cluster *unstructured.Unstructured, spec *v1alpha1.ServerDatabase, inUse string) (Login, error) {
	if spec.CNPGClusterRef != nil {
		return cnpgLogin(cluster, spec.CNPGClusterRef)
	}
	return zalandoLogin(cluster, spec.PostgresClusterRef, inUse)
}

// Placeholder returns a ready cluster of this kind that contains the given database with its owner.
func (k Kind) Placeholder(key client.ObjectKey, database, user string) *unstructured.Unstructured {
	// The object has the fields of both CloudNativePG and Zalando, so it works for either kind.
	cluster := &unstructured.Unstructured{Object: map[string]any{
		"metadata": metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name},
		"spec": map[string]any{
			"databases": map[string]string{database: user},
			"bootstrap": map[string]cnpgBootstrap{"initdb": {Database: database, Owner: user}},
		},
		"status": map[string]any{"PostgresClusterStatus": servingStates[0], "readyInstances": 1},
	}}
	cluster.SetGroupVersionKind(k.GroupVersionKind)
	return cluster
}

// databaseProblem returns a DatabaseReady error that is retried at a fixed interval. Polling is necessary because the
// operator may not be watching the database cluster yet, if its CRD was installed after the operator started.
func databaseProblem(reason, format string, args ...any) *status.Error {
	e := status.Waiting(v1alpha1.ConditionDatabaseReady, reason, format, args...)
	e.After = optional.PollInterval
	return e
}
