package postgres

// MetricsExporter is the role with which CloudNativePG collects metrics. It has no password, so use SET ROLE.
const MetricsExporter = "cnpg_metrics_exporter"

// initialPrivileges returns the statements with which CloudNativePG restricts a new server. Compare
// restrictInitialDatabases in its package pkg/management/postgres.
func initialPrivileges() []string {
	return []string{
		"CREATE ROLE " + MetricsExporter + " LOGIN IN ROLE pg_monitor",
		restrictConnect("postgres"),
		restrictConnect("template1"),
	}
}

// restrictConnect returns the statements that admit only the owner and the metrics exporter to a database.
func restrictConnect(database string) string {
	return "REVOKE CONNECT ON DATABASE " + name(database) + " FROM PUBLIC; " +
		"GRANT CONNECT ON DATABASE " + name(database) + " TO " + MetricsExporter
}
