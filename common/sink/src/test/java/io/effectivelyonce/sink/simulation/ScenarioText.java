package io.effectivelyonce.sink.simulation;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a scenario as one line for each of its records, and reads those back. The records hold numbers, booleans and
 * enums.
 */
public final class ScenarioText {
    private static final Pattern VALUE = Pattern.compile("=([^,\\]]+)");

    record Schedule(long seed) {}

    private ScenarioText() {}

    public static String of(long schedule, Record setup, List<? extends Record> events, List<? extends Record> faults) {
        return Stream.<List<?>>of(List.of(new Schedule(schedule), setup), events, faults)
                .flatMap(List::stream)
                .map(Object::toString)
                .collect(Collectors.joining("\n"));
    }

    public static long schedule(String text) {
        return lines(text, Schedule.class).get(0).seed();
    }

    /** The records of this type in the text. Other lines are ignored. */
    public static <T> List<T> lines(String text, Class<T> type) {
        return text.lines()
                .filter(line -> line.startsWith(type.getSimpleName() + "["))
                .map(line -> record(type, line))
                .toList();
    }

    /** A copy of a record with one other value, which is given as in {@code tasks=1}. */
    public static <T> T with(Class<T> type, T original, String setting) {
        String anyValue = "\\b" + setting.replaceFirst("=.*", "") + "=[^,\\]]*";
        return record(type, original.toString().replaceFirst(anyValue, setting));
    }

    /** The record of which the line is the text. */
    public static <T> T record(Class<T> type, String line) {
        Constructor<?> constructor = type.getDeclaredConstructors()[0];
        Matcher values = VALUE.matcher(line);
        List<Object> arguments = new ArrayList<>();
        while (values.find()) {
            arguments.add(value(constructor.getParameterTypes()[arguments.size()], values.group(1)));
        }
        try {
            constructor.setAccessible(true);
            return type.cast(constructor.newInstance(arguments.toArray()));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(line, e);
        }
    }

    private static Object value(Class<?> type, String text) {
        return switch (type.getName()) {
            case "int" -> Integer.valueOf(text);
            case "long" -> Long.valueOf(text);
            case "boolean" -> Boolean.valueOf(text);
            default ->
                Stream.of(type.getEnumConstants())
                        .filter(constant -> constant.toString().equals(text))
                        .findFirst()
                        .orElseThrow();
        };
    }
}
