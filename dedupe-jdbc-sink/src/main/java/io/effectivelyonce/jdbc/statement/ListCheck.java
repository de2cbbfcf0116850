package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.sql.ParameterPlace;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.util.List;
import java.util.Set;

/**
 * Rejects a list argument unless it goes into an array, into JSON, or whole into a column. Anywhere else, Spring and
 * JPA would expand the list into its elements, whereas the sink would bind its JSON text, so {@code sku not in (:skus)}
 * would be true for every row. The error counts as an invalid record and the task continues, because a producer may
 * simply have sent a list instead of a single value.
 */
public final class ListCheck {
    /** In these lists, a parameter without a cast stands for several elements, even if each of them is JSON. */
    private static final Set<String> LISTS_OF_VALUES = Set.of("in", "not in", "array", "json_array");

    /** Tells whether a parameter's type can hold a list as one value. */
    public enum Holds {
        /** The type is one such as JSON, an array or a set. */
        LISTS,
        SINGLE_VALUES
    }

    private ListCheck() {}

    /**
     * Returns the check for a parameter.
     *
     * @param advice shows the forms that work on the database, without a full stop
     */
    public static ArgumentCheck of(StatementParameter parameter, Holds holds, String advice) {
        ParameterPlace place = parameter.place();
        boolean takesLists = holds == Holds.LISTS
                ? place.hasCast() || !LISTS_OF_VALUES.contains(place.list())
                : place.isStoredWhole() || place.isTestedForNull();
        if (takesLists) {
            return ArgumentCheck.NONE;
        }
        return argument -> {
            if (!(argument.value() instanceof String)
                    && UnionStructs.unwrap(argument).value() instanceof List) {
                throw new RecordException(
                                "a list is bound as one value, and is not expanded into its elements as in Spring; "
                                        + advice)
                        .withContext(parameter.toString());
            }
        };
    }
}
