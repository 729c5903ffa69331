-- Describes each table and partition as JSON, in the shape of the Go type relation.
SELECT to_jsonb(relation) FROM (
  SELECT c.oid::bigint, nspname AS schema, relname AS name, relkind = 'p' AS "isPartitioned",
    coalesce(pg_partition_root(c.oid), c.oid)::oid::bigint AS root,
    has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'SELECT') AND NOT row_security_active(c.oid)
      AS "isReadable",
    ARRAY(
      SELECT jsonb_build_object('name', attname, 'type', format_type(atttypid, atttypmod), 'isNotNull', attnotnull,
        'isGenerated', attgenerated <> '', 'hasDefault', atthasdef OR attidentity <> '', 'sequence', (
          SELECT jsonb_build_object('name', seqrelid::regclass, 'filenode', pg_relation_filenode(seqrelid)::bigint,
            'increment', seqincrement, 'cycles', seqcycle)
          FROM pg_sequence WHERE (SELECT typcategory FROM pg_type WHERE oid = atttypid) = 'N' AND seqrelid IN (
            SELECT objid FROM pg_depend
            WHERE (refclassid, refobjid, refobjsubid, deptype) = (c.tableoid, c.oid, attnum, 'i')
            UNION SELECT refobjid FROM pg_attrdef d JOIN pg_depend ON (classid, objid) = (d.tableoid, d.oid)
            WHERE (adrelid, adnum) = (c.oid, attnum) AND pg_get_expr(adbin, adrelid) LIKE 'nextval(%::regclass)')
          LIMIT 1))
      FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum) AS columns,
    ARRAY(
      SELECT jsonb_build_object('name', indexrelid::regclass, 'predicate', coalesce(min(pg_get_expr(indpred, c.oid)), 'true'),
        'nullsAreEqual', every(to_jsonb(i) @> '{"indnullsnotdistinct": true}'),
        'expressions', string_agg(pg_get_indexdef(indexrelid, place, false), ', ' ORDER BY place),
        'key', CASE WHEN every(indpred IS NULL AND attnotnull IS TRUE) THEN array_agg(attname ORDER BY place) END)
      FROM pg_index i CROSS JOIN generate_series(1, indnkeyatts) place
        LEFT JOIN pg_attribute ON (attrelid, attnum) = (c.oid, indkey[place - 1])
      WHERE indrelid = c.oid AND indisunique AND indisvalid
      GROUP BY indexrelid, indisprimary ORDER BY indisprimary DESC, indexrelid) AS indexes,
    ARRAY(
      SELECT jsonb_build_object('parent', coalesce(pg_partition_root(confrelid), confrelid)::oid::bigint,
        'onDelete', confdeltype, 'columns', array_agg(own.attname ORDER BY place),
        'parentColumns', array_agg(other.attname ORDER BY place),
        'cleared', array_agg(own.attname) FILTER (WHERE
          coalesce(nullif(to_jsonb(f) -> 'confdelsetcols', 'null'), to_jsonb(conkey)) @> to_jsonb(own.attnum)))
      FROM pg_constraint f CROSS JOIN generate_subscripts(conkey, 1) place
        JOIN pg_attribute own ON (own.attrelid, own.attnum) = (conrelid, conkey[place])
        JOIN pg_attribute other ON (other.attrelid, other.attnum) = (confrelid, confkey[place])
      WHERE conrelid = c.oid AND contype = 'f' AND conparentid = 0
      GROUP BY f.oid, confrelid, confdeltype ORDER BY f.oid) AS "foreignKeys",
    -- The bits 4 and 16 of tgtype stand for INSERT and UPDATE.
    ARRAY(SELECT tgname FROM pg_trigger
      WHERE tgrelid = c.oid AND NOT tgisinternal AND tgenabled IN ('O', 'A') AND tgtype & 20 <> 0) AS triggers
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
  WHERE relkind IN ('r', 'p') AND nspname !~ '^pg_' AND nspname <> 'information_schema'
  ORDER BY c.oid
) relation
