package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.sql.ParameterPlace;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.util.List;
import java.util.Set;

/**
 * Finds a list that is bound as one element of a list of values. Spring and JPA would write each of its elements there,
 * whereas the sink binds the whole list. So {@code sku not in (:skus)} would be true for every row.
 */
public final class ListCheck {
    private static final String PROBLEM =
            "a list is bound as one value, and is not expanded into its elements as in Spring; ";

    private static final Set<String> SETS = Set.of("in", "not in", "array");

    private static final Set<String> VARIADIC_FUNCTIONS =
            Set.of("greatest", "least", "concat", "concat_ws", "field", "find_in_set", "elt", "make_set", "json_array");

    /** PostgreSQL demands a cast for each argument of these, so a cast to text doesn't say that one value is meant. */
    private static final Set<String> UNTYPED_FUNCTIONS = Set.of("concat_ws", "json_build_array", "jsonb_build_array");

    /** Tells whether a parameter's type can hold a list as one value. */
    public enum Holds {
        /** The type is JSON, an array or a set. */
        LISTS,
        SINGLE_VALUES
    }

    private ListCheck() {}

    /**
     * Returns the check for a parameter. A list is rejected where it can't have been meant as one value.
     *
     * @param advice shows the form that works on the database, without a full stop
     */
    public static ArgumentCheck of(StatementParameter parameter, Holds holds, String advice) {
        ParameterPlace place = parameter.place();
        boolean isInSet = SETS.contains(place.list());
        if (isInSet && holds == Holds.SINGLE_VALUES) {
            // A statement may store the list's JSON text in an array of texts on purpose.
            if (place.hasCast() && place.isInStoredArray()) {
                return onList(() -> parameter.warn(PROBLEM + advice + "."));
            }
            return onList(() -> {
                throw new RecordException(PROBLEM + advice).withContext(parameter.toString());
            });
        }
        boolean isSuspect = holds == Holds.LISTS ? isInSet && !place.hasCast() : isAmongValues(place);
        return isSuspect ? onList(() -> warn(parameter, advice)) : ArgumentCheck.NONE;
    }

    private static boolean isAmongValues(ParameterPlace place) {
        boolean isArgument =
                VARIADIC_FUNCTIONS.contains(place.list()) || (place.list().equals("coalesce") && place.isAloneInList());
        boolean isCastToText = place.laterCast().orElse("").matches("text|varchar");
        return (isArgument && !place.hasCast())
                || (UNTYPED_FUNCTIONS.contains(place.list()) && isCastToText)
                || place.isWithinComparedValues();
    }

    public static void warn(StatementParameter parameter, String advice) {
        String remedy = parameter.place().hasCast() || parameter.place().isWithinComparedValues()
                ? "cast the parameter to JSON or pass it through a JSON function."
                : "give the parameter a cast.";
        parameter.warn(PROBLEM + advice + ". If one value is meant, such as a JSON document, " + remedy);
    }

    private static ArgumentCheck onList(Runnable reaction) {
        return argument -> {
            if (UnionStructs.unwrap(argument).value() instanceof List) {
                reaction.run();
            }
        };
    }
}
