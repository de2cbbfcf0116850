-- Finds what a write can run in its table, and in the tables that it reaches through partitions, inheritance and
-- cascades. ReachedTables binds the variables and judges the rows. To see the rows for an upsert:
--
--   psql -x -f reached-tables.sql -v table=stock -v inserts=true -v updates=true -v deletes=false \
--       -v changed='{pieces}' -v supplied='{sku,pieces}'
--
-- Objects with an OID below 16384 are built in. The operator for overlapping arrays is written with its schema,
-- because the extension intarray would make it ambiguous.
WITH RECURSIVE given AS MATERIALIZED (
    SELECT to_regclass(:'table')::oid AS named,
        :'inserts'::boolean AS inserts,
        :'updates'::boolean AS updates,
        :'deletes'::boolean AS deletes,
        :'changed'::text[]::name[] AS changed,
        :'supplied'::text[]::name[] AS supplied),

enabled_triggers AS NOT MATERIALIZED (
    SELECT * FROM pg_trigger
    WHERE tgenabled::text
        IN ('A', CASE current_setting('session_replication_role') WHEN 'replica' THEN 'R' ELSE 'O' END)),

-- Each table with each operation that can happen to it. Operations are numbered like the bits of tgtype: 4 is an
-- insert, 8 a delete and 16 an update. A table that is only read has a 0, which fires nothing.
operations (id, operation, cascaded) AS (
    SELECT named, operation, false
    FROM given, LATERAL (VALUES (4, inserts), (8, deletes), (16, updates), (0, NOT (inserts OR deletes OR updates)))
        AS asked (operation, wanted) WHERE wanted
    UNION
    SELECT further.* FROM given, operations,
        -- A cascade is assumed to change any column. The number 0 stands for an expression in a partition key.
        LATERAL (SELECT 0::int2 || ARRAY(
            SELECT attnum FROM pg_attribute
            WHERE attrelid = id AND (cascaded OR attname = ANY (changed) OR attgenerated <> ''))) AS updated (numbers),
        LATERAL (
            SELECT inhrelid, operation, cascaded FROM pg_inherits WHERE inhparent = id
            UNION ALL
            -- An update of a partition key also deletes and inserts, because it can move a row to another partition.
            SELECT id, unnest(ARRAY[4, 8]), cascaded FROM pg_partitioned_table
            WHERE partrelid = id AND operation = 16 AND partattrs::int2[] OPERATOR(pg_catalog.&&) updated.numbers
            UNION ALL
            -- A foreign key changes the rows that refer to this table through an internal trigger.
            SELECT tgconstrrelid, CASE WHEN operation = 8 AND confdeltype = 'c' THEN 8 ELSE 16 END, true
            FROM enabled_triggers JOIN pg_constraint k ON k.oid = tgconstraint
            WHERE tgrelid = id AND tgtype & operation <> 0
                AND tgfoid::regproc::text ~ 'RI_FKey_(cascade|setnull|setdefault)_'
                AND (operation = 8 OR confkey OPERATOR(pg_catalog.&&) updated.numbers)) AS further),

reached AS (
    SELECT id, bool_and(cascaded) AS cascaded, bool_or(cascaded AND operation = 16) AS reset
    FROM operations GROUP BY id),

columns AS (
    SELECT reached.*, attnum, attname, atttypid, atttypmod, attgenerated, attidentity
    FROM reached JOIN pg_attribute ON attrelid = id AND attnum > 0 AND NOT attisdropped),

-- The type of each column, with its base and element types.
types (declared, type) AS (
    SELECT atttypid, atttypid FROM columns
    UNION
    SELECT declared, (SELECT coalesce(nullif(typbasetype, 0), typelem) FROM pg_type WHERE oid = type)
    FROM types WHERE type <> 0),

-- The defaults that can be used, also by ON DELETE SET DEFAULT. If supplied is null, the write itself uses none.
defaults AS (
    SELECT id, attname, attgenerated,
        coalesce(adbin, (SELECT typdefaultbin FROM pg_type WHERE oid = atttypid))::text AS tree
    FROM given, columns LEFT JOIN pg_attrdef ON adrelid = id AND adnum = attnum
    WHERE attgenerated <> ''
        OR id = named AND attname <> ALL (supplied)
        OR reset AND EXISTS (SELECT FROM pg_constraint
                             WHERE conrelid = id AND attnum = ANY (conkey) AND 'd' IN (confdeltype, confupdtype))),

-- All parsed expressions that can run. A parsed expression names each function, operator and type by its OID.
trees (place, tree, stored) AS (
    SELECT concat(CASE attgenerated WHEN '' THEN 'the default of' ELSE 'generated' END,
                  ' column ', attname, ' of ', id::regclass), tree, attgenerated = ''
    FROM defaults
    UNION ALL
    SELECT concat('check ', conname, ' of ', id::regclass), conbin::text, false
    FROM reached JOIN pg_constraint ON conrelid = id
    UNION ALL
    SELECT concat('check ', conname, ' of domain ', type::regtype), conbin::text, false
    FROM types JOIN pg_constraint ON contypid = type WHERE type <> 0
    UNION ALL
    SELECT concat('index ', indexrelid::regclass, ' of ', id::regclass), concat(indexprs, indpred), false
    FROM reached JOIN pg_index ON indrelid = id
    UNION ALL
    SELECT concat('the partition key of ', id::regclass), partexprs::text, false
    FROM reached JOIN pg_partitioned_table ON partrelid IN (SELECT pg_partition_ancestors(id))),

-- A regular expression that finds the time of the transaction in a parsed expression. A cast from text to a time, a
-- range or an array counts too, because the text may be 'now'.
transaction_time (pattern) AS (
    SELECT concat('[{]SQLVALUEFUNCTION :op [0-8] ',
        '|:funcid (', 'pg_catalog.now'::regproc::oid, '|', 'pg_catalog.transaction_timestamp'::regproc::oid, ') ',
        '|:resulttype (', string_agg(oid::text, '|'), ') :resultcollid [0-9]+ :coerceformat ')
    FROM pg_type WHERE oid < 16384 AND typcategory IN ('D', 'R', 'A')),

-- The obstacles other than triggers. A row with a called function is no obstacle if that function is harmless.
obstacles (reason, sees_rows, called_function) AS (
    SELECT concat(id::regclass,
                  CASE WHEN relkind IN ('r', 'p') THEN ' has a rule' ELSE ' is a view or a foreign table' END),
        true, NULL::oid
    FROM reached JOIN pg_class ON oid = id
    WHERE relkind NOT IN ('r', 'p') OR EXISTS (SELECT FROM pg_rewrite WHERE ev_class = id)
    UNION ALL
    -- The server applies only the policies of the table that a statement names, and none to a cascade.
    SELECT concat(named::regclass, ' has row security that applies to the sink''s role'), true, NULL
    FROM given WHERE row_security_active(named)
    UNION ALL
    SELECT concat('column ', attname, ' of ', id::regclass, ' has a composite type or a user-defined range'), true, NULL
    FROM columns JOIN types ON declared = atttypid JOIN pg_type ON oid = type
    WHERE typtype NOT IN ('b', 'd', 'e') AND type >= 16384
    UNION ALL
    -- The first list of names is that of CalledFunctions.SAME_IN_TRANSACTION.
    SELECT concat(place, ' calls function ', proname),
        NOT (p.oid < 16384
             AND proname IN ('now', 'transaction_timestamp', 'age', 'txid_current', 'pg_current_xact_id')),
        p.oid
    FROM trees, regexp_matches(tree, ':(?:op)?funcid ([0-9]+)', 'g') AS call, pg_proc p
    WHERE p.oid = call[1]::oid
        AND NOT (stored AND p.oid < 16384 AND proname IN ('now', 'transaction_timestamp', 'nextval'))
    UNION ALL
    SELECT concat(place, ' uses domain ', t.oid::regtype, ', which no column has'), true, NULL
    FROM trees, regexp_matches(tree, ':resulttype ([0-9]+)', 'g') AS result, pg_type own, pg_type t
    WHERE own.oid = result[1]::oid AND t.oid IN (own.oid, own.typelem) AND t.typtype = 'd'
        AND t.oid NOT IN (SELECT type FROM types)
    UNION ALL
    SELECT place || ' uses a comparison of rows', true, NULL FROM trees WHERE tree ~ '[{]ROWCOMPARE'
    UNION ALL
    SELECT place || ' uses the time of the transaction', false, NULL
    FROM trees, transaction_time WHERE NOT stored AND tree ~ pattern
    UNION ALL
    SELECT 'the table is not in the catalog', true, NULL FROM given WHERE named IS NULL),

obstacle_rows AS (SELECT 'obstacle' AS kind, row_number() OVER () AS ordinal, * FROM obstacles),

column_rows AS (
    SELECT 'column' AS kind, row_number() OVER (ORDER BY attname, id) AS ordinal,
        id AS column_table,
        attname AS column_name,
        cascaded,
        attgenerated <> '' AS generated,
        (id, attname) IN (SELECT id, attname FROM defaults, transaction_time WHERE tree ~ pattern) AS time_by_default,
        atttypmod IN (-1, 6) AND atttypid IN (
            SELECT declared FROM types WHERE type IN ('timestamp'::regtype, 'timestamptz'::regtype)) AS microseconds,
        attidentity <> '' AND (SELECT attname <> ALL (supplied) FROM given)
            OR (id, attname) IN (
                SELECT id, attname FROM defaults, regexp_matches(tree, ':funcid ([0-9]+)', 'g') AS call, pg_proc p
                WHERE p.oid = call[1]::oid AND proname IN ('nextval', 'clock_timestamp', 'uuidv7')) AS reveals_order,
        EXISTS (SELECT FROM pg_constraint WHERE conrelid = id AND contype IN ('c', 'f')
                    AND conkey OPERATOR(pg_catalog.&&) ARRAY[attnum, 0::int2])
            OR EXISTS (SELECT FROM pg_attrdef WHERE adrelid = id AND adbin::text ~ mention)
            OR atttypid IN (SELECT declared FROM types JOIN pg_constraint ON contypid = type
                            WHERE type <> 0 AND contype = 'c') AS checked,
        EXISTS (SELECT FROM pg_index WHERE indrelid = id AND (indisunique OR indisexclusion)
                    AND (attnum = ANY (indkey) OR concat(indexprs, indpred) ~ mention)) AS keyed,
        -- A partition may number its columns differently from the tables above it, so their names are compared.
        attname IN (SELECT a.attname FROM reached r, pg_partition_ancestors(r.id), pg_partitioned_table, pg_attribute a
                    WHERE partrelid = relid AND attrelid = relid
                        AND (a.attnum = ANY (partattrs)
                             OR partexprs::text ~ concat(':varattno (0|', a.attnum, ') '))) AS partitions,
        (id, attnum) IN (SELECT confrelid, unnest(confkey) FROM pg_constraint WHERE contype = 'f') AS referenced,
        -- A cast with a compiled function belongs to the server or to an extension.
        EXISTS (SELECT FROM types, pg_cast, pg_proc p, pg_language l
                WHERE declared = atttypid AND casttarget = type AND castsource = 'text'::regtype
                    AND p.oid = castfunc AND p.oid >= 16384 AND l.oid = prolang
                    AND lanname NOT IN ('internal', 'c')) AS cast_by_user,
        ARRAY(SELECT type::text FROM types WHERE declared = atttypid) AS types
    FROM columns, concat(':varattno (0|', attnum, ') ') AS mention),

-- The triggers that can fire. The lowest two bits of tgtype mean FOR EACH ROW and BEFORE.
trigger_rows AS (
    SELECT 'trigger' AS kind, row_number() OVER (ORDER BY id, tgname) AS ordinal,
        enabled_triggers.oid AS trigger_id,
        id AS trigger_table,
        id::regclass AS table_name,
        tgname AS trigger_name,
        tgtype & 3 = 3 AND tgqual IS NULL AND operation <> 8 AS before_each_row,
        CASE WHEN lanname = 'plpgsql' THEN prosrc ELSE '' END AS body,
        CASE WHEN lanname = 'c' AND prosrc = 'moddatetime' AND probin ~ '(^|/)moddatetime$'
                AND tgnargs = 1 AND operation = 16
            THEN convert_from(btrim(tgargs, decode('00', 'hex')), getdatabaseencoding()) END AS moddatetime_column,
        ARRAY(SELECT attname::text FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
              WHERE attrelid = id AND typcategory = 'D') AS time_columns
    FROM given, operations JOIN enabled_triggers ON tgrelid = id
        JOIN pg_proc p ON p.oid = tgfoid JOIN pg_language l ON l.oid = prolang
    WHERE NOT tgisinternal AND tgtype & operation <> 0
        AND (operation <> 16 OR cardinality(tgattr::int2[]) = 0 OR EXISTS (
            SELECT FROM pg_attribute WHERE attrelid = id AND attnum = ANY (tgattr::int2[])
                AND (cascaded OR attname = ANY (changed) OR attgenerated <> ''))))

-- Rows of different kinds never match, so each row has the columns of its own kind, and null in the others.
SELECT * FROM obstacle_rows FULL JOIN column_rows USING (kind, ordinal) FULL JOIN trigger_rows USING (kind, ordinal)
ORDER BY kind, ordinal
