package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.util.List;
import java.util.Set;

/**
 * Finds a list that is bound as one element of a list of values. Spring and JPA would write each of its elements there,
 * whereas the sink binds the whole list. So {@code sku not in (:skus)} would be true for every row.
 */
public final class ListCheck {
    private static final Set<String> SETS = Set.of("in", "not in", "array");

    private static final Set<String> VARIADIC_FUNCTIONS =
            Set.of("greatest", "least", "concat", "concat_ws", "field", "elt", "make_set", "json_array", "row");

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
        String list = parameter.place().list();
        String problem = "a list is bound as one value, and is not expanded into its elements as in Spring; " + advice;
        if (SETS.contains(list) && holds == Holds.SINGLE_VALUES) {
            return onList(() -> {
                throw new RecordException(problem).withContext(parameter.toString());
            });
        }
        boolean isAmongValues = VARIADIC_FUNCTIONS.contains(list)
                || (list.equals("coalesce") && parameter.place().isAloneInList());
        boolean isSuspect = holds == Holds.LISTS ? SETS.contains(list) : isAmongValues;
        if (!isSuspect || parameter.place().hasCast()) {
            return ArgumentCheck.NONE;
        }
        return onList(() -> parameter.warn(problem + ". If one value is meant, give the parameter a cast."));
    }

    private static ArgumentCheck onList(Runnable reaction) {
        return argument -> {
            if (UnionStructs.unwrap(argument).value() instanceof List) {
                reaction.run();
            }
        };
    }
}
