package stewardtest

const (
	TwoPorts       = "ports: [{name: http, containerPort: 80}, {name: admin, containerPort: 81}]"
	Web            = "workload: {" + TwoPorts + "}\n"
	Workload       = "Deployment shop"
	Cluster        = "Cluster shop-db"
	ContainerPath  = "{.spec.template.spec.containers[0]"
	CriticalAlerts = `{.spec.groups[0].rules[?(@.labels.severity=="critical")].alert}`
)
