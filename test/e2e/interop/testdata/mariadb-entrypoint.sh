#!/bin/sh
# Creates the database and the user of the variables MARIADB_* in an empty directory, as the image of MariaDB does, and starts MariaDB.
set -eu
if [ ! -d /var/lib/mysql/mysql ]; then
	mariadb-install-db --no-defaults --basedir=/usr --datadir=/var/lib/mysql --skip-test-db --skip-name-resolve --cross-bootstrap
	mariadbd --no-defaults --datadir=/var/lib/mysql --bootstrap <<-SQL
		FLUSH PRIVILEGES;
		CREATE DATABASE $MARIADB_DATABASE;
		GRANT ALL ON $MARIADB_DATABASE.* TO $MARIADB_USER@'%' IDENTIFIED BY '$MARIADB_PASSWORD';
	SQL
fi
exec mariadbd --no-defaults --datadir=/var/lib/mysql --socket=/tmp/mariadb.sock --skip-name-resolve "$@"
