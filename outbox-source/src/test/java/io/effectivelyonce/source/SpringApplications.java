package io.effectivelyonce.source;

import io.effectivelyonce.localstack.DatabaseExtension;
import java.util.Map;
import org.springframework.boot.Banner;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts Spring Boot applications on a test's database. */
final class SpringApplications {
    private SpringApplications() {}

    static ConfigurableApplicationContext start(
            DatabaseExtension database, Map<String, Object> properties, Class<?>... sources) {
        boolean postgres = database.url().startsWith("jdbc:postgresql:");
        return new SpringApplicationBuilder(sources)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .properties(Map.of(
                        "spring.datasource.url",
                        postgres ? database.url() : database.url().replace("jdbc:mariadb:", "jdbc:mysql:"),
                        "spring.datasource.driver-class-name",
                        postgres ? "org.postgresql.Driver" : "com.mysql.cj.jdbc.Driver",
                        "spring.datasource.username",
                        database.server().user(),
                        "spring.datasource.password",
                        database.server().password()))
                .properties(properties)
                .run();
    }
}
