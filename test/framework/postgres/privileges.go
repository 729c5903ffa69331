package postgres

// MetricsExporter is the PostgreSQL role that CloudNativePG uses to collect metrics. The role has no password, so a
// test must connect as another user and run SET ROLE.
const MetricsExporter = "cnpg_metrics_exporter"

// initialPrivileges returns the SQL statements that restrict access to a new server in the same way as CloudNativePG.
// They mirror restrictInitialDatabases in CloudNativePG's package pkg/management/postgres.
func initialPrivileges() []string {
	return []string{
		"CREATE ROLE " + MetricsExporter + " LOGIN IN ROLE pg_monitor",
		restrictConnect("postgres"),
		restrictConnect("template1"),
	}
}

// restrictConnect returns the SQL statements that allow only a database's owner and the metrics exporter to connect to
// it.
func restrictConnect(database string) string {
	return "REVOKE CONNECT ON DATABASE " + name(database) + " FROM PUBLIC; " +
		"GRANT CONNECT ON DATABASE " + name(database) + " TO " + MetricsExporter
}
