package io.effectivelyonce.endtoend.verify;

import java.util.List;

/**
 * A kind of primary key.
 *
 * @param columns the definitions of the key's columns
 * @param order the names of these columns in the key's order
 * @param values the SQL for their values in the row with the number {@code n}
 */
record KeyKind(String columns, String order, String values, Support support) {
    /** Where {@code verify} compares such a key, as docs/reference/cli.md says. */
    enum Support {
        /** Tables and indices, with any converter. */
        PLAIN,
        /** Tables and indices, but only records with a schema can carry the key. */
        SCHEMA,
        /** Only tables, and only records with a schema can carry the key. */
        TABLE,
        NONE
    }

    /** A hash map has {@code line_no} before {@code order_id}, and {@code id} before {@code tenant}. */
    static final List<KeyKind> COMPOSITE = parse("""
            order_id int, line_no int | order_id, line_no | 1000 + floor(n / 3), n % 3 | PLAIN
            order_id int, line_no int | line_no, order_id | 1000 + floor(n / 3), n % 3 | PLAIN
            tenant varchar(9), id int | tenant, id | concat(n % 3), n | PLAIN
            tenant varchar(9), id int | id, tenant | concat('a,|ü', n % 3), n | PLAIN""");

    static final List<KeyKind> OF_POSTGRES = parse("""
            a bigint | a | 9007199254740992 + n | PLAIN
            a text | a | concat(md5(n::text), ' ,|\\Ü') | PLAIN
            a char(12) | a | concat('k', n) | PLAIN
            a uuid | a | md5(n::text)::uuid | PLAIN
            a kind, b int | a, b | (array['user', 'group'])[1 + n / 1500]::kind, n | PLAIN
            a numeric(12, 2) | a | n / 4.0 | SCHEMA
            a boolean, b int | a, b | n % 2 = 0, n | TABLE
            a bytea | a | decode(md5(n::text), 'hex') | TABLE
            a date | a | date '1969-01-01' + n | TABLE
            a time | a | time '00:00' + n * interval '1.5 s' | TABLE
            a timestamp | a | timestamp '2026-03-01' + n * interval '1 h' | TABLE
            a timestamptz | a | timestamptz '2026-03-01 00:00+02' + n * interval '1 h' | TABLE
            a double precision | a | n / 7.0 | TABLE
            a inet | a | inet '10.0.0.0' + n | TABLE
            a real | a | n / 4.0 | NONE""");

    static final List<KeyKind> OF_MYSQL = parse("""
            a bigint unsigned | a | 18446744073000000000 + n | SCHEMA
            a varchar(40) | a | concat(md5(n), ' ,|Ü') | PLAIN
            a char(12) | a | concat('k', n) | PLAIN
            a enum('user', 'group'), b int | a, b | 1 + n div 1500, n | PLAIN
            a enum('z', 'y', 'x'), b int | b, a | 1 + n % 3, n div 3 | PLAIN
            a set('z', 'y'), b int | a, b | n % 3 + 1, n | PLAIN
            a year, b int | a, b | 2000 + n % 3, n | PLAIN
            a decimal(12, 2) | a | n / 4 | SCHEMA
            a binary(16) | a | unhex(md5(n)) | TABLE
            a date, b int | a, b | date '1969-01-01' + interval n day, 0 | TABLE
            a time | a | sec_to_time(n) | TABLE
            a datetime(6) | a | timestamp '2026-03-01 00:00:00.5' + interval n hour | TABLE
            a timestamp | a | timestamp '2026-03-01 00:00:00' + interval n hour | TABLE
            a double | a | n / 7e0 | TABLE
            a float | a | n / 4 | NONE""");

    private static List<KeyKind> parse(String lines) {
        return lines.lines()
                .map(line -> line.split(" \\| ", -1))
                .map(cells -> new KeyKind(cells[0], cells[1], cells[2], Support.valueOf(cells[3])))
                .toList();
    }

    @Override
    public String toString() {
        return columns + " with the key (" + order + ")";
    }
}
