package io.effectivelyonce.localstack;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Chooses the tests of a {@link Sampled} class. The choice depends only on the seed and on the test's unique ID. */
final class SampleCondition implements ExecutionCondition {
    private static final int ONE_IN = 4;
    private static final long USUAL_SEED = 22;
    private static final String CASE = "/[test-template-invocation:#";

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return areAllRun() || isInSample(context)
                ? ConditionEvaluationResult.enabled(null)
                : ConditionEvaluationResult.disabled("not in the sample; -Dall.cases runs everything");
    }

    private static boolean areAllRun() {
        return Boolean.getBoolean("all.cases")
                || Stream.of("test", "it.test").anyMatch(names -> System.getProperty(names) != null);
    }

    private static boolean isInSample(ExtensionContext context) {
        Optional<Method> method = context.getTestMethod();
        if (method.isEmpty()) {
            return true;
        }
        String id = context.getUniqueId();
        if (id.contains(CASE)) {
            return id.endsWith(CASE + "1]") || isDrawn(id);
        }
        return !repeatsPostgres(context) || isDrawn(id) || isOnlyForMySql(method.get()) || testsGuarantee(method.get());
    }

    private static boolean isDrawn(String id) {
        return new SplittableRandom(Long.getLong("seed", USUAL_SEED) + id.hashCode()).nextInt(ONE_IN) == 0;
    }

    private static boolean repeatsPostgres(ExtensionContext context) {
        Sampled sampled = context.getRequiredTestClass().getAnnotation(Sampled.class);
        return sampled == null ? repeatsPostgres(context.getParent().orElseThrow()) : sampled.repeatsPostgres();
    }

    private static boolean isOnlyForMySql(Method method) {
        return method.getDeclaringClass().getSimpleName().matches(".*(MySql|MariaDb).*");
    }

    private static boolean testsGuarantee(Method method) {
        Path page = Path.of(System.getProperty("project.root", ".."), "docs/contributing/guarantee-tests.md");
        try {
            return Files.readString(page)
                    .contains("`" + method.getDeclaringClass().getSimpleName() + "." + method.getName() + "`");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
