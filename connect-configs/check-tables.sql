-- Checks the tables that a Debezium connector for PostgreSQL lists, before they are published:
--
--   psql shop -v source=source-tables.json -f check-tables.sql
--
-- It reports what would harm the application or the CDC replica, and prints nothing for correct tables. It reads only the
-- catalogue and the connector's file, and any role can run it. The output is SQL: each finding is a comment, followed by a
-- statement if the fix changes only the catalogue. A finding that begins with "Note" does not have to be fixed.
-- See docs/guides/change-data-capture.md#prepare-the-source.

\set QUIET on
\set ON_ERROR_STOP on
\timing off
\pset format unaligned
\pset tuples_only on
\pset expanded off
\pset pager off
\if :{?source}
  \set connector `cat :'source'`
\else
  \echo 'Name the file of the connector, as in: -v source=source-tables.json'
  \quit
\endif

with recursive
config as (
    select coalesce(document -> 'config', document) as options from cast(:'connector' as jsonb) as document),

-- The entries of the connector's lists. An entry of message.key.columns has its table before a colon.
patterns as (
    select key, trim(split_part(entry, ':', 1)) as pattern
    from config, jsonb_each_text(options),
        regexp_split_to_table(value, case key when 'message.key.columns' then ';' else ',' end) as entry
    where key ~ '^(schema|table|column)\.(in|ex)clude\.list$|^message\.key\.columns$' and trim(entry) <> ''),

-- Each list as one regular expression, because PostgreSQL keeps only a few of them compiled.
lists as (
    select jsonb_object_agg(key, regex) as regex
    from (select key, '^(' || string_agg(pattern, '|') || ')$' as regex from patterns group by key) as joined),

-- Columns that only newer versions have are read through to_jsonb, here and below.
own_publication as (
    select name, p.oid is not null as is_created,
        coalesce(pubviaroot, lower(options ->> 'publish.via.partition.root') = 'true', false) as via_root,
        coalesce(to_jsonb(p) ->> 'pubgencols' = 's', false) as has_generated,
        coalesce(pubinsert and pubupdate and pubdelete, true) as has_all_changes,
        p.oid is null and coalesce(lower(options ->> 'publication.autocreate.mode'), 'all_tables') = 'all_tables'
            as will_have_all_tables
    from config
        cross join coalesce(options ->> 'publication.name', 'dbz_publication') as name
        left join pg_publication p on pubname = name),

relations as (
    select c.oid, nspname, relname, nspname || '.' || relname as name, format('%I.%I', nspname, relname) as quoted,
        relkind, relpersistence, relispartition, relreplident, reltoastrelid
    from pg_class c join pg_namespace n on n.oid = relnamespace
    where relkind in ('r', 'p', 'f') and nspname !~ '^(pg_|information_schema$)'),

listed as (
    select relations.* from relations, lists, config
    where relkind <> 'f' and name is distinct from options ->> 'signal.data.collection'
        and coalesce(name ~* (regex ->> 'table.include.list'), name !~* (regex ->> 'table.exclude.list'), true)
        and coalesce(nspname ~* (regex ->> 'schema.include.list'), nspname !~* (regex ->> 'schema.exclude.list'), true)),

-- Each listed table as a root, with itself and its partitions or child tables as members.
members (root, member) as (
    select oid, oid from listed
    where not exists (select from pg_partition_ancestors(listed.oid) as a join listed as above on above.oid = a.relid
                      where a.relid <> listed.oid)
    union
    select root, inhrelid from members join pg_inherits on inhparent = member),

-- The publications that already include a table. Each can make PostgreSQL reject the table's updates and deletes.
publications as (
    select distinct root, p.pubname, p.pubname <> own.name as is_other,
        to_jsonb(p) ->> 'pubgencols' = 's' as has_generated,
        to_jsonb(r) ->> 'prattrs' is not null as has_column_list,
        to_jsonb(r) ->> 'prqual' is not null as has_row_filter
    from (select root, member from members
          union select root, pg_partition_ancestors(root)::oid from members where root = member) as family
        join relations on relations.oid = member
        join pg_publication_tables t on (schemaname, tablename) = (nspname, relname)
        join pg_publication p on p.pubname = t.pubname and (pubupdate or pubdelete)
        left join pg_publication_rel r on prpubid = p.oid and prrelid = member
        cross join own_publication own),

base_types (type, base) as (
    select oid, oid from pg_type where typtype <> 'd'
    union all
    select t.oid, base from base_types join pg_type t on typbasetype = type),

-- The types that Debezium is known to send. It leaves out a column of an unknown type, and only logs that.
known_types as (
    select t.oid, typarray, in_arrays
    from pg_type t
        left join (select unnest('{bool, int2, int4, int8, oid, float4, float8, numeric, bpchar, varchar, text, citext,
                                   bytea, uuid, json, jsonb, date, time, timetz, timestamp, timestamptz, inet, cidr,
                                   macaddr, macaddr8, int4range, int8range, numrange, daterange, tsrange, tstzrange,
                                   hstore, ltree, geometry, geography}'::name[]), true
                   union all
                   select unnest('{money, interval, bit, varbit, xml, point, tsvector, vector, halfvec,
                                   sparsevec}'::name[]), false) as known (name, in_arrays) on name = typname
    where name is not null or typtype = 'e'),

columns as (
    select root, attname, listed.name || '.' || attname as name,
        format_type(atttypid, atttypmod) || repeat('[]', attndims - 1) as type,
        attgenerated, attstorage <> 'p' as can_be_large,
        exists (select from pg_index where indrelid = root and indisprimary
                and attnum = any (indkey[0:indnkeyatts - 1])) as is_key,
        attndims < 2 and base in (select oid from known_types
                                  union all select typarray from known_types where in_arrays is not false) as is_known,
        coalesce(listed.name || '.' || attname ~* (regex ->> 'column.include.list'),
                 listed.name || '.' || attname !~* (regex ->> 'column.exclude.list'), true) as is_sent
    from members
        join listed on listed.oid = root and root = member
        join pg_attribute on attrelid = root and attnum > 0 and not attisdropped
        join base_types on type = atttypid
        cross join lists),

identities as (
    select root, relations.*,
        relreplident = 'i' and not exists (select from pg_index where indrelid = member and indisreplident
                                           and indisprimary) as is_other_index
    from members join relations on relations.oid = member),

tables as (
    select listed.oid as root, listed.name, relkind = 'p' as is_partitioned, key.indimmediate is not null as has_key,
        not key.indimmediate as is_deferrable, has_key_columns,
        current_setting('server_version_num')::int >= 180000
            and exists (select from columns where root = listed.oid and attgenerated = 's') as needs_generated
    from listed
        join members on root = listed.oid and root = member
        left join pg_index key on indrelid = root and indisprimary
        cross join lists
        cross join lateral coalesce(listed.name ~* (regex ->> 'message.key.columns'), false) as has_key_columns),

-- Why a table needs REPLICA IDENTITY FULL, and what would make PostgreSQL reject its updates under that identity.
verdicts as (
    select tables.*,
        case
            when not has_key then 'it has no primary key'
            when has_key_columns then 'message.key.columns names its key'
            when exists (select from identities i where i.root = tables.root and reltoastrelid <> 0)
                and exists (select from columns c where c.root = tables.root and can_be_large and is_sent and not is_key)
                then 'updates leave out values of more than about 2 kB, which the copy can then lose'
            -- The default identity may lack columns that another subscriber or a row filter needs.
            when exists (select from identities i where i.root = tables.root and is_other_index)
                and exists (select from publications p where p.root = tables.root
                            and (is_other or has_column_list or has_row_filter))
                then 'its deletes lack the primary key'
        end as need,
        coalesce(
            (select format('its column %I is virtual. Drop that column, or replace it with a stored one, which locks'
                           ' the table while it is rewritten', min(attname))
             from columns c where c.root = tables.root and attgenerated = 'v' having count(*) > 0),
            (select format('the publication %I has only some of its columns. Remove that list of columns', min(pubname))
             from publications p where p.root = tables.root and has_column_list having count(*) > 0),
            (select format('the publication %I lacks its generated columns. Give that publication'
                           ' publish_generated_columns = stored, if its subscribers can take them', min(pubname))
             from publications p where p.root = tables.root and needs_generated and is_other and not has_generated
             having count(*) > 0)) as obstacle
    from tables),

-- Partitions don't inherit the replica identity, so each member has its own.
wanted as (
    select i.name, quoted, relreplident, v.name as root_name, need, obstacle, needs_generated,
        case
            when need is not null and obstacle is null then 'f'
            when not has_key or is_deferrable then relreplident
            when relreplident = 'n' or (relreplident = 'f' and obstacle is not null) or (is_other_index and need is null)
                then 'd'
            else relreplident
        end as identity
    from identities i join verdicts v using (root)
    where relkind <> 'f'),

-- The role is null if the connector's file doesn't specify an existing role, as with a config provider's placeholder.
row_security as (
    select tables.name, rolname as role, has_policy,
        coalesce(rolsuper or rolbypassrls or (pg_has_role(r.oid, relowner, 'usage') and not relforcerowsecurity)
                 or (shows_all and not is_restricted), false) as sees_all_rows
    from tables
        join pg_class c on c.oid = root and relrowsecurity
        cross join config
        left join pg_roles r on rolname = options ->> 'database.user'
        cross join lateral (
            select coalesce(bool_or(polpermissive), false) as has_policy, bool_or(not polpermissive) as is_restricted,
                bool_or(polpermissive and pg_get_expr(polqual, polrelid) = 'true') as shows_all
            from pg_policy, unnest(polroles) as grantee
            where polrelid = root and polcmd in ('r', '*')
                and case grantee when 0 then true else pg_has_role(r.oid, grantee, 'usage') end) as policies),

-- The findings without a subject concern all tables, and come first.
findings (subject, step, problem, cure) as (
    select '', 1, 'The server needs wal_level = logical, and a restart to apply it.', null
    where current_setting('wal_level') <> 'logical'
    union all
    select '', 2, format('%s in table.include.list matches no table.', pattern), null
    from patterns
    where key = 'table.include.list' and not exists (select from relations where name ~* ('^(' || pattern || ')$'))
    union all
    select '', 3, 'Debezium would publish all tables, and PostgreSQL would refuse updates of those without a primary'
        ' key. Set publication.autocreate.mode=filtered before you start the connector.', null
    from own_publication where will_have_all_tables
    union all
    select '', 4, format('The publication %I leaves out inserts, updates or deletes. Give the connector a publication'
                         ' of its own.', name), null
    from own_publication where not has_all_changes
    union all
    select '', 5, 'The changes of a partitioned table would be sent under the names of its partitions, and never reach'
        ' the copy.' || case when is_created then '' else ' Set publish.via.partition.root=true.' end,
        case when is_created then format('alter publication %I set (publish_via_partition_root = true);', name) end
    from own_publication where not via_root and exists (select from tables where is_partitioned)
    union all
    select '', 6, 'Under the replica identity full, PostgreSQL refuses updates of a table with a generated column unless'
        ' the publication has that column. Run this as the role that is to own the publication, usually Debezium''s.',
        format(case when is_created then 'alter publication %I set (publish_generated_columns = stored);'
                    else 'create publication %I with (publish_generated_columns = stored,'
                         ' publish_via_partition_root = %s);' end, name, via_root::text)
    from own_publication where not has_generated and exists (select from wanted where identity = 'f' and needs_generated)

    union all
    select name, 1, 'Its primary key is deferrable, so PostgreSQL would refuse its updates, or the copy would lose rows'
        ' that swap their keys. Replace the key with an ordinary one, which locks the table while the index is built.'
        ' Don''t publish the table meanwhile.', null
    from tables where is_deferrable
    union all
    select tables.name, 2, format('Its primary key has the generated column %I, which changes may lack. Give it another'
                                  ' key. Don''t publish the table meanwhile.', attname), null
    from tables join columns using (root) where is_key and attgenerated <> ''
    union all
    select tables.name, 3, format('The changes of %s never reach the copy, because it is %s. Don''t publish the table'
                                  ' meanwhile.', i.name,
        case when relkind = 'f' then 'a foreign table. Detach it'
             when relpersistence = 'u' then 'unlogged. Make it logged, which locks it while it is rewritten'
             else 'a child table by inheritance. Replace the inheritance with partitions' end), null
    from tables join identities i using (root)
    where relkind = 'f' or relpersistence = 'u' or (i.oid <> root and not relispartition)
    union all
    select name, 4, format('It needs the replica identity full, because %s. But PostgreSQL would then refuse its'
                           ' updates, because %s. Don''t publish the table meanwhile.', need, obstacle), null
    from verdicts where need is not null and obstacle is not null
    union all
    select name, 5, format('It has no primary key. Add one, or name columns that identify a row and are never null, as'
                           ' in message.key.columns=%s:COLUMN. Don''t publish the table meanwhile.', name), null
    from tables where not has_key and not has_key_columns and not is_partitioned
    union all
    select name, 5, 'It has no primary key, and a new partition gets no replica identity, so PostgreSQL would refuse'
        ' updates and deletes there. Add a primary key. Don''t publish the table meanwhile.', null
    from tables where not has_key and not has_key_columns and is_partitioned
    union all
    select name, 5, 'Note: It has no primary key, so PostgreSQL refuses updates and deletes in a new partition. Add a'
        ' primary key, or give each new partition the replica identity full in the transaction that creates it.', null
    from tables where not has_key and has_key_columns and is_partitioned
    union all
    select tables.name, 6, format('Its column %I is generated, so the copy would get stale values, and incremental'
                                  ' snapshots would skip the table. Add %s to column.exclude.list. Don''t publish the'
                                  ' table meanwhile.', attname, columns.name), null
    from tables join columns using (root) where is_sent and attgenerated <> '' and not is_key
    union all
    select tables.name, 7, format('Debezium may lose the values of its column %I, of the type %s. Store them as text,'
                                  ' which locks the table while it is rewritten, or add %s to column.exclude.list.'
                                  ' Don''t publish the table meanwhile.', attname, type, columns.name), null
    from tables join columns using (root) where is_sent and attgenerated = '' and not is_known
    union all
    -- The publication's setting is repeated in this transaction, so that the table can't get the identity without it.
    select root_name, 8,
        case when w.name = root_name then 'It' else 'Its partition ' || w.name end || case
            when identity = 'f' then ' needs the replica identity full, because ' || need || '.'
            when relreplident = 'f' then ' has the replica identity full, under which PostgreSQL refuses its updates'
                ' once it is published, because of a generated column or a publication''s list of columns.'
            else ' needs the default replica identity, or its deletes fail or never reach the copy.' end,
        case when identity = 'f' and needs_generated and not has_generated
            then format('alter publication %I set (publish_generated_columns = stored); ', own.name) else '' end
            || format('alter table %s replica identity %s;', quoted, case identity when 'f' then 'full' else 'default' end)
    from wanted w, own_publication own where identity <> relreplident
    union all
    select name, 9, case
            when role is not null and not has_policy
                then format('It has row security, so its snapshot would be empty. Give the role %I bypassrls.', role)
            else 'Note: It has row security, so its snapshot has only the rows that Debezium''s role may see. Give that'
                ' role bypassrls, unless it sees all rows.' end, null
    from row_security where not sees_all_rows)

-- An alter table waits for open transactions, and the application's statements would queue up behind it.
select '-- ' || regexp_replace(concat(nullif(subject, '') || ': ', problem), '[\r\n]', ' ', 'g')
    || coalesce(E'\nbegin; set local lock_timeout = ''2s''; ' || cure || ' commit;', '')
from findings
order by subject, step, problem;
