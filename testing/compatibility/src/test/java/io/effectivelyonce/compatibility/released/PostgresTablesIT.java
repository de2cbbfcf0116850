package io.effectivelyonce.compatibility.released;

import io.effectivelyonce.localstack.PostgresExtension;
import org.junit.jupiter.api.extension.RegisterExtension;

class PostgresTablesIT extends AbstractTablesIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    PostgresTablesIT() {
        super(postgres, "postgresql");
    }

    @Override
    String restrictedRole() {
        return """
                create role %1$s login password '%1$s';
                revoke create on schema public from public;
                grant select, insert, update, delete on all tables in schema public to %1$s""";
    }
}
