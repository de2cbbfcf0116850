package io.effectivelyonce.localstack;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Lets CI run a sample of the cases of a class and its nested classes: the first case of each parameterized test, and
 * about a quarter of the others. {@code -Dseed} chooses another sample, and the build's summary counts the remaining
 * cases as skipped.
 *
 * <p>All cases run in {@code bin/compatibility}, with {@code -Dall.cases}, and if tests are selected by name.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag("compatibility")
@ExtendWith(SampleCondition.class)
public @interface Sampled {
    /**
     * Whether this class repeats a suite that CI also runs on PostgreSQL. CI then runs only about a quarter of the
     * shared methods, those of {@code guarantee-tests.md}, and those of classes with MySql or MariaDb in their names.
     */
    boolean repeatsPostgres() default false;
}
