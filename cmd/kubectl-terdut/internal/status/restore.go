package status

import (
	"fmt"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// restorable lists the sections of an Application spec that have a `restore` field, each with the condition that
// reports whether its data is ready.
var restorable = []struct{ block, condition string }{
	{"database", steward.ConditionDatabaseReady},
	{"volume", steward.ConditionVolumeReady},
}

// ignoredRestores returns a warning section for each restore that an Application's spec requests but that did not
// happen, because the database or volume already existed. The Application then becomes Ready within seconds, which
// users could mistake for a successful restore.
func ignoredRestores(all []*resource.Resource, style Style) (sections []string) {
	for _, r := range all {
		if !r.Is(resource.Application) || r.IsOutdated() {
			continue
		}
		for _, data := range restorable {
			isRequested := resource.At(r.Object, "spec", data.block, "restore") != nil
			wasUsed := resource.At(r.Object, "status", data.block, "restored") != nil
			if !isRequested || wasUsed || r.TrueCondition(data.condition) == nil {
				continue
			}
			heading := fmt.Sprintf("%s has not restored its %s", r.Key(), data.block)
			message := fmt.Sprintf("spec.%s.restore was ignored because a %[1]s with this name already existed. The "+
				"%[1]s still contains its previous data. Restore into an Application with a new name, and remove the "+
				"restore field from this one.", data.block)
			sections = append(sections, style.Red(heading)+"\n"+style.paragraph(message))
		}
	}
	return sections
}
