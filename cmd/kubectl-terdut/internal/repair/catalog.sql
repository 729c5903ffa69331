-- Describes each table and partition as JSON, in the shape of the Go type relation.
WITH operators AS NOT MATERIALIZED (
  SELECT oid, format('OPERATOR(%s.%s)', oprnamespace::regnamespace, oprname) AS sql FROM pg_operator
)
SELECT to_jsonb(relation) FROM (
  SELECT c.oid::bigint, nspname AS schema, relname AS name, relkind = 'p' AS "isPartitioned",
    coalesce(pg_partition_root(c.oid), c.oid)::oid::bigint AS root,
    coalesce(pg_get_partition_constraintdef(c.oid), 'true') AS bounds,
    ARRAY(SELECT inhparent::bigint FROM pg_inherits WHERE inhrelid = c.oid AND NOT relispartition) AS inherits,
    has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'SELECT') AND NOT row_security_active(c.oid)
      AS "isReadable",
    CASE WHEN relpersistence = 'u' AND relkind = 'r' THEN pg_relation_size(c.oid) = 0 END AS "isEmptyUnlogged",
    ARRAY(
      SELECT jsonb_build_object('name', attname, 'type', format_type(atttypid, atttypmod), 'isNotNull', attnotnull,
        'baseType', coalesce(nullif(typbasetype, 0), atttypid)::regtype,
        'isIndexed', EXISTS (SELECT FROM pg_index
          WHERE indrelid = c.oid AND indkey[0] = attnum AND indisvalid AND indpred IS NULL),
        'isGenerated', attgenerated <> '', 'hasDefault', atthasdef OR attidentity <> '', 'sequence', (
          SELECT jsonb_build_object('name', seqrelid::regclass, 'filenode', pg_relation_filenode(seqrelid)::bigint,
            'increment', seqincrement, 'cycles', seqcycle)
          FROM pg_sequence WHERE typcategory = 'N' AND seqrelid IN (
            SELECT objid FROM pg_depend
            WHERE (refclassid, refobjid, refobjsubid, deptype) = (c.tableoid, c.oid, attnum, 'i')
            UNION SELECT refobjid FROM pg_attrdef d JOIN pg_depend ON (classid, objid) = (d.tableoid, d.oid)
            WHERE (adrelid, adnum) = (c.oid, attnum) AND pg_get_expr(adbin, adrelid) LIKE 'nextval(%::regclass)')
          LIMIT 1))
      FROM pg_attribute JOIN pg_type ON pg_type.oid = atttypid
      WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum) AS columns,
    -- An index that a partition inherits is listed only for the partitioned table. Strategy 3 of a B-tree is equality.
    ARRAY(
      SELECT jsonb_build_object('name', indexrelid::regclass, 'isExclusion', indisexclusion,
        'predicate', coalesce(min(pg_get_expr(indpred, c.oid)), 'true'),
        'nullsAreEqual', every(to_jsonb(i) @> '{"indnullsnotdistinct": true}'),
        'expressions', array_agg(pg_get_indexdef(indexrelid, place, false) ORDER BY place),
        'operators', array_agg((SELECT sql FROM operators WHERE oid = coalesce(
          (SELECT conexclop[place] FROM pg_constraint WHERE conrelid = c.oid AND conindid = indexrelid AND contype <> 'f'),
          (SELECT amopopr FROM pg_opclass o JOIN pg_amop
            ON (amopfamily, amoplefttype, amoprighttype, amopstrategy) = (opcfamily, opcintype, opcintype, 3)
          WHERE o.oid = indclass[place - 1]))) ORDER BY place),
        'columns', (SELECT array_agg(a.attname) FROM pg_attribute a WHERE a.attrelid = c.oid AND a.attnum > 0 AND a.attnum IN (
          SELECT unnest(x.indkey::int2[]) FROM pg_index x WHERE x.indexrelid = i.indexrelid
          UNION SELECT refobjsubid FROM pg_depend WHERE (classid, objid, refobjid) = (c.tableoid, i.indexrelid, c.oid))),
        'key', CASE WHEN every(indpred IS NULL AND attnotnull IS TRUE AND NOT indisexclusion)
          THEN array_agg(attname ORDER BY place) END)
      FROM pg_index i CROSS JOIN generate_series(1, indnkeyatts) place
        LEFT JOIN pg_attribute ON (attrelid, attnum) = (c.oid, indkey[place - 1])
      WHERE indrelid = c.oid AND (indisunique OR indisexclusion) AND indisvalid
        AND NOT EXISTS (SELECT FROM pg_inherits WHERE inhrelid = indexrelid)
      GROUP BY indexrelid, indisprimary, indisexclusion ORDER BY indisprimary DESC, indexrelid) AS indexes,
    -- A check that reads the whole row or a system column cannot be evaluated on a temporary table.
    ARRAY(
      SELECT jsonb_build_object('name', quote_ident(conname), 'expression', pg_get_expr(conbin, conrelid),
        'columns', ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = c.oid AND attnum = ANY (conkey)))
      FROM pg_constraint k WHERE conrelid = c.oid AND contype = 'c' AND 0 < ALL (conkey)
        AND (coninhcount = 0 OR NOT relispartition) AND NOT to_jsonb(k) @> '{"conenforced": false}'
      ORDER BY conname) AS checks,
    ARRAY(
      SELECT jsonb_build_object('parent', confrelid::bigint, 'onDelete', confdeltype, 'onUpdate', confupdtype,
        'columns', array_agg(own.attname ORDER BY place), 'parentColumns', array_agg(other.attname ORDER BY place),
        'operators', array_agg((SELECT sql FROM operators WHERE oid = conpfeqop[place]) ORDER BY place),
        'cleared', array_agg(own.attname) FILTER (WHERE
          coalesce(nullif(to_jsonb(f) -> 'confdelsetcols', 'null'), to_jsonb(conkey)) @> to_jsonb(own.attnum)))
      FROM pg_constraint f CROSS JOIN generate_subscripts(conkey, 1) place
        JOIN pg_attribute own ON (own.attrelid, own.attnum) = (conrelid, conkey[place])
        JOIN pg_attribute other ON (other.attrelid, other.attnum) = (confrelid, confkey[place])
      WHERE conrelid = c.oid AND contype = 'f' AND conparentid = 0
      GROUP BY f.oid, confrelid, confdeltype, confupdtype ORDER BY f.oid) AS "foreignKeys",
    -- Some versions mark the trigger that a partition inherits as internal. Triggers of constraints have a constraint.
    ARRAY(
      SELECT jsonb_build_object('name', tgname, 'type', tgtype, 'isAlways', tgenabled = 'A',
        'relation', c.oid::regclass, 'source', (SELECT prosrc FROM pg_proc WHERE oid = tgfoid),
        'columns', ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = c.oid AND attnum = ANY (tgattr)))
      FROM pg_trigger WHERE tgrelid = c.oid AND tgenabled IN ('O', 'A')
        AND NOT EXISTS (SELECT FROM pg_constraint WHERE oid = tgconstraint AND contype <> 't')
      ORDER BY tgname) AS triggers
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
  WHERE relkind IN ('r', 'p') AND nspname !~ '^pg_' AND nspname <> 'information_schema'
  ORDER BY c.oid
) relation
