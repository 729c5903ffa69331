package status

import (
	"fmt"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// restorable are the blocks that have a field restore, with their conditions.
var restorable = []struct{ block, condition string }{
	{"database", steward.ConditionDatabaseReady},
	{"volume", steward.ConditionVolumeReady},
}

// ignoredRestores returns a section for each restore of an Application whose data is ready without it. Such an
// Application is Ready within seconds, which looks like success.
func ignoredRestores(all []*resource.Resource, style Style) (sections []string) {
	for _, r := range all {
		if !r.Is(resource.Application) || r.IsOutdated() {
			continue
		}
		for _, data := range restorable {
			isAsked := resource.At(r.Object, "spec", data.block, "restore") != nil
			wasUsed := resource.At(r.Object, "status", data.block, "restored") != nil
			if !isAsked || wasUsed || r.TrueCondition(data.condition) == nil {
				continue
			}
			heading := fmt.Sprintf("%s has not restored its %s", r.Key(), data.block)
			message := fmt.Sprintf("spec.%s.restore was ignored, because a %[1]s of this name existed already. "+
				"It has the data that it had before. Restore into an Application with a new name, and remove restore here.", data.block)
			sections = append(sections, style.Red(heading)+"\n"+style.paragraph(message))
		}
	}
	return sections
}
