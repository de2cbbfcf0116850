package io.effectivelyonce.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.reporting.NamedTests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class NamedTestsTest {
    @TempDir
    private Path module;

    @BeforeEach
    void writeTests() throws IOException {
        Path tests = Files.createDirectories(module.resolve("src/test/java/shop"));
        Files.writeString(tests.resolve("OrdersIT.java"), "class OrdersIT extends Base { void paysOrder() {} }");
        Files.writeString(tests.resolve("Base.java"), "class Base { void startsShop() {} }");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"NONE,OrdersIT", "shop.OrdersIT", "**/shop/*IT,!Other", "OrdersIT#pays*+startsShop", "#paysOrder"
            })
    void findsTests(String names) throws IOException {
        assertThat(new NamedTests(List.of(module)).missing(names)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"OrderIT", "*Test", "OrdersIT#pays", "OrdersIT#paysOrder+ships", "Base#paysOrder"})
    void refusesMisspeltName(String name) {
        String[] arguments = {"OrdersIT," + name, "[MavenProject: a:b:1 @ " + module.resolve("pom.xml") + "]"};

        assertThatThrownBy(() -> NamedTests.main(arguments)).hasMessageStartingWith("No test matches " + name + ".");
    }
}
