package io.effectivelyonce.localstack.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.ChildJvm;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where PostgreSQL's programs come from in a fresh checkout. */
@Tag("slow")
class PostgresProgramsIT {
    private static final Map<String, String> SYSTEM_ONLY = Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");

    @TempDir
    private Path folder;

    private Path checkout;
    private Path stack;

    @BeforeEach
    void folders() throws Exception {
        checkout = Files.createDirectory(folder.resolve("checkout"));
        stack = Files.createDirectory(folder.resolve("stack"));
    }

    @Test
    void aVersionThatIsAskedForIsTheOneThatRuns() throws Exception {
        String version = "13.23";
        Prerequisites.require(PostgresServer.isAvailable(version), "micromamba is not there");
        try (LocalStack old = LocalStack.in(stack)
                .postgres(settings -> settings.version(version))
                .start()) {
            assertThat(old.postgres().database("shop").rows("show server_version"))
                    .containsExactly(version);
        }
    }

    @Test
    void withoutMicromambaTheServerIsDebians() throws Exception {
        micromambaIsNotOfTheSystem();
        theServerIsDebians(SYSTEM_ONLY);
    }

    @Test
    void ifMicromambaFailsTheServerIsDebiansToo() throws Exception {
        Path programs = Files.createDirectory(folder.resolve("bin"));
        Path micromamba = Files.writeString(programs.resolve("micromamba"), "#!/bin/sh\necho no network\nexit 1\n");
        assertThat(micromamba.toFile().setExecutable(true)).isTrue();
        theServerIsDebians(Map.of("PATH", programs + ":" + SYSTEM_ONLY.get("PATH")));
    }

    private void theServerIsDebians(Map<String, String> environment) throws Exception {
        Prerequisites.require(Files.exists(Path.of("/usr/bin/apt-get")), "this is no Debian");
        try (ChildJvm child = ChildJvm.startIn(checkout, environment, stack, "postgres", "returning")) {
            assertThat(child.nextLine()).isEqualTo("ready");
            assertThat(checkout.resolve("testing/local-stack/target")).isDirectoryContaining("glob:**/debian");
            child.awaitNothingLeft();
        }
    }

    @Test
    void withoutMicromambaAnotherVersionIsRefusedWithTheRemedy() throws Exception {
        micromambaIsNotOfTheSystem();
        try (ChildJvm child = ChildJvm.startIn(checkout, SYSTEM_ONLY, stack, "old-postgres")) {
            assertThat(child.nextLine()).startsWith("failed: ").contains("PostgreSQL 13.23", "install micromamba");
        }
    }

    private static void micromambaIsNotOfTheSystem() {
        Prerequisites.require(!Files.exists(Path.of("/usr/bin/micromamba")), "micromamba can't be taken off the path");
    }
}
