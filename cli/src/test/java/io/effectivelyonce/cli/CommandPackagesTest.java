package io.effectivelyonce.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

class CommandPackagesTest {
    private static final JavaClasses COMMAND = new ClassFileImporter().importPath("target/classes");

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.effectivelyonce.(**)").should().beFreeOfCycles().check(COMMAND);
    }

    @Test
    void onlyTheRulesDrawConclusionsFromWhatATargetShows() {
        noClasses()
                .that()
                .resideOutsideOfPackages("..cli.evidence", "..cli.sink")
                .should()
                .dependOnClassesThat()
                .haveSimpleName("Finding")
                .check(COMMAND);
    }

    @Test
    void theCommandUsesNoInternalsOfTheWorker() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.kafka.connect.runtime..")
                .check(COMMAND);
    }
}
