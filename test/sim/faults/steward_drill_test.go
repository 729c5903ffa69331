package faults

import (
	"time"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// runDrillJob plays a Job of a restore drill. The check hangs while the Application has the annotation hold.
func (r *run) runDrillJob(o *unstructured.Unstructured) {
	own := map[string]string{batchv1.ControllerUidLabel: string(o.GetUID())}
	if app := r.find(theShop); o.GetName() == "shop.drill-check" && (app == nil || app.GetAnnotations()["hold"] == "true") {
		r.addPod(o, "0", own, "{phase: Running}")
		return
	}
	const wal = "state: {terminated: {exitCode: 0, message: '00000001000000000000000A'}}"
	r.addPod(o, "0", own, "{phase: Succeeded, containerStatuses: ["+
		"{name: archived, "+wal+"}, {name: replayed, "+wal+"}, {name: query, state: {terminated: {exitCode: 0, message: 'true'}}}]}")
	r.complete(o)
}

// drills play restore drills.
func drills() []scenario {
	const (
		theCopy  = "Cluster platform/shop-db-drill"
		theCheck = "Job platform/shop.drill-check"
		foreign  = "{apiVersion: v1, kind: Service, metadata: {name: shop-db-drill-rw, namespace: platform}}"
	)
	mayGo := does(func(r *run) error {
		r.deletable[theCopy] = true
		return nil
	})
	start := steps{together(apply(namespaces), apply(store), mayGo), application("shop", "database: {deletionPolicy: Delete}")}
	ask := patch(theShop, "spec: {database: {backup: {drill: {timeout: 100h}}}}")
	nothingLeft := absent(theCopy, theCheck, "Job platform/shop.drill-start", "Secret platform/shop-db-drill-app")
	passed := together(says(theShop, "RestoreVerified", "True Ready"), ready(theShop), nothingLeft)
	// The result has a duration, which differs with each fault.
	forget := steps{patch(theShop, "spec: {database: {backup: null}}"), shows(theShop, "{.status.drill}", "")}
	return []scenario{
		{name: "drill-passes", before: start, steps: steps{ask, passed, created(theCopy, 1)}.and(forget...)},
		{name: "drill-meets-a-name", before: start.and(apply(foreign)), steps: steps{
			ask, says(theShop, "RestoreVerified", "False NameConflict"), nothingLeft,
			remove("Service platform/shop-db-drill-rw"), later(time.Minute), passed,
		}.and(forget...)},
		{name: "drill-loses-its-application", before: start.and(annotate(theShop, "hold", "true"), ask), steps: steps{
			shows(theCheck, "{.kind}", "Job"), remove(theShop), nothingLeft,
		}},
	}
}
