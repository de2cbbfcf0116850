package io.effectivelyonce.jdbc.mysql.statement;

import static io.effectivelyonce.jdbc.mysql.statement.BuiltInFunctionTypes.DATETIME;
import static io.effectivelyonce.jdbc.mysql.statement.BuiltInFunctionTypes.DECIMAL;
import static io.effectivelyonce.jdbc.mysql.statement.BuiltInFunctionTypes.TEXT;

import io.effectivelyonce.jdbc.mysql.statement.MySqlSyntax.Call;
import io.effectivelyonce.jdbc.mysql.value.MySqlParameter;
import io.effectivelyonce.jdbc.mysql.value.MySqlParameter.LocalMidnight;
import io.effectivelyonce.jdbc.mysql.value.MySqlParameter.Use;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.sql.Expression;
import java.util.List;
import java.util.Optional;

/**
 * Derives the type that an operand must have from the other operands and from the type that is expected of the result.
 * Each {@code for} method returns a {@link MySqlParameter}, which is that type with a {@link Use}. The use decides what
 * is done with a record's value:
 *
 * <ul>
 *   <li>{@code DIRECT}, if the value reaches its column directly or through an operator: it is converted to the type.
 *   <li>{@code INDIRECT}, if the value passes through a function, or there is no column: likewise, but conversions
 *       between text, bytes and times are left to the function.
 *   <li>{@code BRANCH}, inside IF or CASE: like {@code INDIRECT}, but a number or timestamp that doesn't fit the type
 *       fails only if the server takes the branch.
 * </ul>
 *
 * <p>{@code through(INDIRECT)} records that the value passes through a function, and so turns {@code DIRECT} into
 * {@code INDIRECT}. {@code isUnknown()} means that a type is still missing, whatever the use is. Only a value that goes
 * into JSON needs none.
 */
final class OperandTypes {
    private static final MySqlType BIGINT = MySqlType.of("bigint");

    /** The type for a length, a position or a LIMIT, which must be a whole number. */
    static final MySqlParameter COUNT = new MySqlParameter(BIGINT, Use.INDIRECT);

    /**
     * A factor may have a fraction even if the product goes into an integer column, because the product may still be
     * whole.
     */
    static final MySqlParameter FACTOR = new MySqlParameter(DECIMAL, Use.DIRECT);

    /** MariaDB compares its JSON columns as strings, so the value is encoded as a string, but it may well be a list. */
    static final MySqlType TEXT_OF_JSON = MySqlType.of("longtext /* json */");

    private final DeclaredTypes catalog;

    OperandTypes(DeclaredTypes catalog) {
        this.catalog = catalog;
    }

    /**
     * Returns the values of a row constructor or the items of a subquery. Any other expression counts as a row of one
     * value.
     */
    static List<Expression> columns(Expression row) {
        return MySqlSyntax.call(row)
                .filter(call -> call.name().isEmpty() || call.name().equals("row"))
                .map(call -> MySqlSyntax.isQuery(call.inside())
                        ? MySqlSyntax.items(call.inside()).stream()
                                .map(MySqlSyntax::unaliased)
                                .toList()
                        : call.arguments())
                .orElse(List.of(row));
    }

    /**
     * Returns the type for compared operands. It comes from the first that is a column, or else from the first whose
     * type the text shows. If there is neither, the result {@code isUnknown()}.
     */
    MySqlParameter forComparison(List<Expression> operands) {
        Optional<MySqlType> column = firstColumnType(operands);
        Optional<MySqlType> type = column.or(() -> firstType(operands));
        if (type.isEmpty()) {
            return MySqlParameter.UNKNOWN;
        }
        MySqlParameter compared =
                new MySqlParameter(ofComparison(type.get()), column.isPresent() ? Use.DIRECT : Use.INDIRECT);
        // A date column stores 2026-03-04T00:00:00+01:00 as March 4, so the same text must find that day.
        return type.get().family() == MySqlType.Family.DATE
                ? compared.withMidnight(LocalMidnight.IS_ITS_DAY)
                : compared;
    }

    /**
     * Returns whether the operands are strings only because of a function such as JSON_UNQUOTE or SUBSTRING. Such a
     * function may extract a number, whereas a text column or a cast shows that the user means string order.
     */
    boolean isComputedText(List<Expression> operands) {
        return firstColumnType(operands).isEmpty()
                && forComparison(operands).type().equals(TEXT)
                && operands.stream().noneMatch(each -> each.has(0, "CAST"))
                && operands.stream().flatMap(each -> each.calls().stream()).anyMatch(BuiltInFunctionTypes::returnsText);
    }

    /**
     * Returns the type for alternatives of which one becomes the result, such as the arguments of COALESCE. It is the
     * expected type, or else that of an alternative: {@code coalesce(:n, price)} then gets the type for price.
     */
    MySqlParameter forAlternatives(List<Expression> results, MySqlParameter expected) {
        MySqlParameter compared = forComparison(results);
        return expected.isUnknown() && !compared.isUnknown() ? compared.through(Use.INDIRECT) : expected;
    }

    /**
     * Returns the type for the arguments of GREATEST, LEAST and ABS. An argument may exceed the column's range, because
     * it need not be the result.
     */
    MySqlParameter forGreatestOrLeast(List<Expression> arguments, MySqlParameter expected) {
        if (maySendNumberAsText(expected)) {
            // That would change the order of the arguments, because the text 10 is less than the text 9.
            return forComparison(arguments).through(Use.INDIRECT);
        }
        MySqlType type = expected.type();
        if (type.isNumber()) {
            return expected.withType(ofAmount(type)).through(Use.INDIRECT);
        }
        MySqlParameter compared = forComparison(arguments);
        // The arguments' type counts only if it says more than the result's. It doesn't if the result is a date or
        // time, which an argument may spell as a string, or if the arguments have no type, or are strings only because
        // of a function.
        boolean keepsExpected = type.isTime() || compared.isUnknown() || isComputedText(arguments);
        return (keepsExpected ? expected : compared).through(Use.INDIRECT);
    }

    /** The use {@code EQUALS} may send 7 as the text 7, so that it matches the other side of a comparison. */
    private static boolean maySendNumberAsText(MySqlParameter expected) {
        return expected.use() == Use.EQUALS;
    }

    /** Returns the type for the operands of plus and minus. */
    MySqlParameter forSummands(List<Expression> summands, MySqlParameter expected) {
        if (summands.stream().anyMatch(each -> each.has(0, "INTERVAL"))) {
            return BuiltInFunctionTypes.TIME;
        }
        // The destination of the sum decides the type, because a fraction is lost only when the sum is stored.
        MySqlType type = expected.type().isNumber()
                ? expected.type()
                : firstType(summands).orElse(DECIMAL);
        return new MySqlParameter(ofAmount(type), expected.use() == Use.BRANCH ? Use.BRANCH : Use.DIRECT);
    }

    /**
     * An amount that is added to a column may be negative or exceed the column's range, but an integer column would
     * round a fraction.
     */
    private static MySqlType ofAmount(MySqlType column) {
        return switch (column.family()) {
            case INTEGER -> BIGINT;
            case FLOAT -> MySqlType.of("double");
            default -> DECIMAL;
        };
    }

    /**
     * A value that is compared with a column must not be cut to fit that column, so it gets the widest type of the
     * family. Booleans and bits keep their type, and so do floats, which equal only a float.
     */
    private static MySqlType ofComparison(MySqlType column) {
        return switch (column.family()) {
            // A boolean is a tinyint(1).
            case INTEGER -> column.name().endsWith("int") && column.length() != 1 ? DECIMAL : column;
            case DECIMAL -> DECIMAL;
            case DATE, DATETIME -> DATETIME;
            case TIME -> MySqlType.of("time(6)");
            case TEXT -> column.isJson() ? TEXT_OF_JSON : TEXT;
            default -> column;
        };
    }

    private Optional<MySqlType> firstColumnType(List<Expression> all) {
        return all.stream().flatMap(each -> catalog.column(each).stream()).findFirst();
    }

    private Optional<MySqlType> firstType(List<Expression> all) {
        return all.stream().flatMap(each -> typeOf(each).stream()).findFirst();
    }

    private Optional<MySqlType> typeOf(Expression part) {
        List<Expression> summands = MySqlSyntax.summands(part);
        if (summands.size() > 1) {
            return Optional.of(summands.stream().anyMatch(each -> each.has(0, "INTERVAL")) ? DATETIME : DECIMAL);
        }
        if (MySqlSyntax.factors(part).size() > 1) {
            return Optional.of(DECIMAL);
        }
        return catalog.column(part)
                .or(() -> MySqlSyntax.call(part).flatMap(this::typeOf))
                .or(() -> part.size() == 1 && part.has(0, "CURRENT_TIMESTAMP", "CURRENT_DATE", "UTC_TIMESTAMP")
                        ? Optional.of(DATETIME)
                        : Optional.empty());
    }

    private Optional<MySqlType> typeOf(Call call) {
        List<Expression> arguments = call.arguments();
        if (MySqlSyntax.isQuery(call.inside())) {
            return call.name().isEmpty()
                    ? typeOf(MySqlSyntax.unaliased(
                            MySqlSyntax.items(call.inside()).get(0)))
                    : Optional.empty();
        }
        return switch (call.name()) {
            case "", "abs", "coalesce", "greatest", "ifnull", "least", "max", "min", "nullif", "sum", "values" ->
                firstType(arguments);
            case "if" -> firstType(arguments.subList(1, arguments.size()));
            case "cast" ->
                Optional.of(BuiltInFunctionTypes.cast(
                                call.inside().from(call.inside().find("AS") + 1)))
                        .filter(cast -> !cast.isUnknown())
                        .map(MySqlParameter::type);
            default -> BuiltInFunctionTypes.result(call.name());
        };
    }
}
