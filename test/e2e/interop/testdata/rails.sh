#!/bin/sh
# Stands in for bin/rails in the recipes of the manual. The migration fails if any part of an earlier run is left.
if [ "$1" = db:migrate ]; then
	exec psql --command='CREATE TABLE refunds (order_id uuid REFERENCES orders); ALTER TABLE orders ADD refunded boolean'
fi
echo "rails $*"
