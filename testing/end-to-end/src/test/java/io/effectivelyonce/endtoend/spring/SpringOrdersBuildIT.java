package io.effectivelyonce.endtoend.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.ProgramOutput;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs the tests of examples/spring-orders and our static analysis. Teams copy the example's POM, so the analysis is
 * added only to a copy of it.
 */
@ExtendWith(SharedPipeline.class)
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("SpringOrdersIT") // Two Mavens must not download the same jars at the same time.
class SpringOrdersBuildIT {
    private final Checkout checkout = Checkout.find();

    @Test
    void passesTestsAndStaticAnalysis(Pipeline pipeline) throws Exception {
        // Within the checkout, Maven finds the options in .mvn/jvm.config, which Error Prone needs.
        Path copy = Folder.emptied(checkout.target().resolve("tests/spring-orders"));
        Files.createSymbolicLink(copy.resolve("src"), SpringOrders.FOLDER.resolve("src"));
        String pom = Files.readString(SpringOrders.FOLDER.resolve("pom.xml"));
        Files.writeString(copy.resolve("pom.xml"), pom.replace("</project>", lintProfile() + "</project>"));
        ProcessBuilder maven = CommandLineTools.shell(pipeline)
                .directory(copy.toFile())
                .command(
                        "bash",
                        "-c",
                        "exec \"$(command -v mvn || echo \"$0\")\" \"$@\"",
                        checkout.root().resolve("mvnw").toString(),
                        "--batch-mode",
                        "-Plint",
                        "-DargLine=-XX:TieredStopAtLevel=1",
                        "verify");
        maven.environment().merge("MAVEN_OPTS", " -XX:TieredStopAtLevel=1", String::concat);

        ProgramOutput output = ProgramOutput.of(maven, Duration.ofMinutes(10));

        assertThat(output.code()).as(output.text()).isZero();
        assertThat(copy.resolve("target/failsafe-reports/com.example.orders.OutboxIT.txt"))
                .content()
                .containsPattern("Tests run: [1-9]\\d*, Failures: 0, Errors: 0, Skipped: 0");
    }

    private String lintProfile() throws IOException {
        String version = Files.readString(checkout.root().resolve("pom.xml")).split("</?error-prone\\.version>", -1)[1];
        return Files.readString(
                        checkout.root().resolve("testing/end-to-end/src/test/resources/example-lint-profile.xml"))
                .replace("${error-prone.version}", version);
    }
}
