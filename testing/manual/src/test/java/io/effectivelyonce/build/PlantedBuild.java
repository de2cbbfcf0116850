package io.effectivelyonce.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.site.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A checkout with the project's top POM and {@code .ci/run}, but other modules: {@code planted} has one integration
 * test, and {@code later} is built after it.
 */
final class PlantedBuild {
    record Result(int exitCode, String output) {}

    private static final String MODULE = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent>
                <groupId>io.effectivelyonce</groupId>
                <artifactId>effectively-once</artifactId>
                <version>%s</version>
              </parent>
              <artifactId>%s</artifactId>
              <dependencies>
                <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId></dependency>
                <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId></dependency>
              </dependencies>
              <build><plugins><plugin><artifactId>maven-failsafe-plugin</artifactId></plugin></plugins></build>
            </project>
            """;

    private final Path root;

    /** @param source the classes of the file {@code PlantedIT.java} */
    PlantedBuild(Path root, String source) throws IOException {
        this.root = root;
        copy(".ci");
        copy("testing/reporting/pom.xml");
        copy("testing/reporting/src");
        String pom = Files.readString(Sources.ROOT.resolve("pom.xml"));
        String modules = "<module>testing/reporting</module><module>planted</module><module>later</module>";
        write("pom.xml", pom.replaceFirst("(?s)<modules>.*?</modules>", "<modules>" + modules + "</modules>"));
        String version = pom.split("</?version>", -1)[1];
        write("planted/pom.xml", MODULE.formatted(version, "planted"));
        write("planted/src/test/java/PlantedIT.java", source);
        write("later/pom.xml", MODULE.formatted(version, "later"));
        Files.createDirectories(root.resolve("later/src/test/java"));
        write(".mvn/jvm.config", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1");
        write(
                "mvnw",
                "#!/bin/sh\nexec %s -Denforcer.skip -Danalysis.skip -Dspotless.check.skip \"$@\"\n".formatted(maven()));
        assertThat(root.resolve("mvnw").toFile().setExecutable(true)).isTrue();
    }

    /** The Maven that runs this test, with its downloads. Outside of Maven it is the project's wrapper. */
    private static String maven() {
        String home = System.getProperty("maven.home");
        if (home == null) {
            return "'" + Sources.ROOT.resolve("mvnw") + "'";
        }
        return "'%s/bin/mvn' '-Dmaven.repo.local=%s'%s"
                .formatted(
                        home,
                        System.getProperty("maven.repository"),
                        "offline=true".equals(System.getProperty("maven.mode")) ? " --offline" : "");
    }

    /** Runs a command line, with or without {@code CI=true}. */
    Result run(String command) throws IOException, InterruptedException {
        Path log = root.resolve("build.log");
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", command)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        // Maven would take the checkout of the build that runs this test for its own.
        builder.environment().keySet().removeIf(name -> name.equals("CI") || name.startsWith("MAVEN_"));
        Process process = builder.start();
        try {
            assertThat(process.waitFor(10, TimeUnit.MINUTES)).as(command).isTrue();
            // Debian's Maven resets the terminal's colours even in batch mode.
            return new Result(process.exitValue(), Files.readString(log).replace("\033[0m", ""));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    private void copy(String name) throws IOException {
        try (Stream<Path> files = Files.walk(Sources.ROOT.resolve(name))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = root.resolve(Sources.ROOT.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
