package io.effectivelyonce.jdbc.mysql.statement;

import java.util.Locale;
import java.util.Set;

/**
 * Lists the built-in functions and keywords that neither run the user's stored code nor use session state. The server
 * calls its built-in function even if a stored function has the same name.
 */
final class BatchSafeFunctions {
    private static final Set<String> KEYWORDS = words("""
            all and any as between binary by case char datetime decimal distinct div else exists from in interval
            join like mod not on or over partition row select set some then union using value values varchar when
            where xor""");

    private static final Set<String> FUNCTIONS = words("""
            abs adddate addtime avg bin_to_uuid cast ceil ceiling char_length coalesce concat concat_ws conv
            convert convert_tz count crc32 curdate current_date current_time current_timestamp curtime date
            date_add date_format date_sub datediff day dayofmonth dayofweek default elt exp extract field
            find_in_set floor format from_base64 from_unixtime greatest hex hour if ifnull inet6_aton inet_aton
            instr isnull json_array json_array_append json_contains json_extract json_insert json_length
            json_merge_patch json_merge_preserve json_object json_query json_quote json_remove json_replace
            json_set json_type json_unquote json_valid json_value last_day lcase least left length ln localtime
            localtimestamp locate log lower lpad ltrim makedate max md5 min minute month now nullif nvl point pow
            power quarter regexp_replace regexp_substr repeat replace reverse right round rpad rtrim sec_to_time
            second sha1 sha2 sign sqrt st_geomfromgeojson st_geomfromtext st_geomfromwkb st_srid str_to_date
            subdate substr substring substring_index subtime sum time timestamp timestampadd timestampdiff
            to_base64 trim truncate ucase unhex unix_timestamp upper utc_date utc_time utc_timestamp uuid
            uuid_to_bin week weekday year yearweek""");

    private BatchSafeFunctions() {}

    private static Set<String> words(String all) {
        return Set.of(all.split("\\s+"));
    }

    /** Returns whether the function is known to compute a new result, and never to return one of its arguments. */
    static boolean computes(String name) {
        return FUNCTIONS.contains(name) && !name.matches("elt|max|min");
    }

    static boolean contains(String word) {
        String name = word.toLowerCase(Locale.ROOT);
        return KEYWORDS.contains(name) || FUNCTIONS.contains(name);
    }
}
