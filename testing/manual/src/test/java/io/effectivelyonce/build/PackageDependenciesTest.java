package io.effectivelyonce.build;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.effectivelyonce.localstack.ShippedModules;
import io.effectivelyonce.site.Sources;
import java.sql.SQLException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the rules for the packages of the shipped modules. */
@Tag("system")
class PackageDependenciesTest {
    private static final JavaClasses SHIPPED = new ClassFileImporter()
            .importPaths(ShippedModules.all().stream()
                    .map(module -> Sources.ROOT.resolve(module).resolve("target/classes"))
                    .toList());

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.effectivelyonce.(**)").should().beFreeOfCycles().check(SHIPPED);
    }

    @Test
    void pluginsDoNotKnowEachOther() {
        slices().matching("io.effectivelyonce.(outbox|source|jdbc|elasticsearch|http|smtp)..")
                .should()
                .notDependOnEachOther()
                .check(SHIPPED);
    }

    @Test
    void theSharedCodeOfTheJdbcSinkKnowsNoDatabase() {
        noClasses()
                .that()
                .resideInAPackage("io.effectivelyonce.jdbc..")
                .and()
                .resideOutsideOfPackages("..postgres..", "..mysql..")
                .and()
                .doNotHaveSimpleName("Dialects")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("..postgres..", "..postgresql..", "..mysql..", "..mariadb..")
                .check(SHIPPED);
    }

    @Test
    void dialectsDoNotKnowEachOther() {
        slices().matching("io.effectivelyonce..(postgres|mysql)..")
                .should()
                .notDependOnEachOther()
                .check(SHIPPED);
    }

    /** Other classes decide by the cause that the table of codes gives. */
    @Test
    void confinesErrorCodesToTheirTables() {
        noClasses()
                .that()
                .haveNameNotMatching(".*\\.(PostgresErrorCodes|PostgresErrorFields|MySqlErrorCodes|MySqlError)")
                .should()
                .accessTargetWhere(target(nameMatching("getSQLState|getErrorCode"))
                        .and(targetOwner(assignableTo(SQLException.class))))
                .check(SHIPPED);
    }

    @Test
    void theCodeOfADatabaseErrorIsReadOnlyForLogsMetricsAndHints() {
        noClasses()
                .that()
                .haveNameNotMatching(
                        ".*\\.(SqlStateHints|BatchWriter|FailurePolicy|WriterMetrics|DeliveryTableThread|OutboxPoller)")
                .should()
                .accessTargetWhere(target(nameMatching("sqlState")))
                .check(SHIPPED);
    }

    /** Connect would keep the batch, drop it at a rebalance, and later commit its offsets. */
    @Test
    void noPluginThrowsARetriableException() {
        noClasses()
                .should()
                .callConstructorWhere(targetOwner(assignableTo(RetriableException.class)))
                .check(SHIPPED);
    }

    /** Metrics, notes, warnings and the detection of lost records only observe. */
    @Test
    void onlyTheDeliveryPathPausesOrRewindsAPartition() {
        noClasses()
                .that()
                .haveNameNotMatching(".*\\.(Backpressure|Rewinder)")
                .should()
                .accessTargetWhere(target(nameMatching("pause|resume|offset"))
                        .and(targetOwner(assignableTo(SinkTaskContext.class))))
                .check(SHIPPED);
    }

    @Test
    void noPluginSetsPropertiesOfTheWholeWorker() {
        noClasses()
                .should()
                .callMethod(System.class, "setProperty", String.class, String.class)
                .check(SHIPPED);
    }
}
