package controllers

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/internalversion"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	toolscache "k8s.io/client-go/tools/cache"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

func TestApplicationsAreListedInPagesWithoutLargeFiles(t *testing.T) {
	g := NewWithT(t)
	const total = 2*applicationsPerPage + 1
	large := strings.Repeat("x", 100<<10)
	server := &toolscache.ListWatch{ListWithContextFunc: func(_ context.Context, options metav1.ListOptions) (runtime.Object, error) {
		first, _ := strconv.Atoi(options.Continue) // 0 for the first page
		end := min(first+int(options.Limit), total)
		page := &steward.ApplicationList{ListMeta: metav1.ListMeta{ResourceVersion: "7"}}
		if end < total {
			page.Continue = strconv.Itoa(end)
		}
		for i := first; i < end; i++ {
			app := steward.Application{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprint(i)}}
			app.Spec.Workload = &steward.Workload{Files: map[string]string{"/etc/a": []string{"small", large}[i%2]}}
			page.Items = append(page.Items, app)
		}
		return page, nil
	}}

	informer := newInformer(server, &steward.Application{}, 0, nil).(*pagingInformer)
	g.Expect(informer.SetTransform(trim)).To(Succeed())

	list, err := informer.list(t.Context(), metav1.ListOptions{ResourceVersion: "0"})

	g.Expect(err).NotTo(HaveOccurred())
	all := list.(*internalversion.List)
	g.Expect(all.ListMeta).To(Equal(metav1.ListMeta{ResourceVersion: "7"}))
	g.Expect(all.Items).To(HaveLen(total))
	for i := range all.Items {
		app := all.Items[i].(*steward.Application)
		g.Expect(app.Name).To(Equal(fmt.Sprint(i)))
		g.Expect(app.Spec.Workload.Files).To(Equal(map[string]string{"/etc/a": []string{"small", ""}[i%2]}))
	}
}
