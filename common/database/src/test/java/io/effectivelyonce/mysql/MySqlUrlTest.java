package io.effectivelyonce.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.DriverSettingsValidator;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MySqlUrlTest {
    private final DriverSettingsValidator validator = new DriverSettingsValidator(DatabaseOptions.NAMES);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jdbc:mysql://db/shop | PREFERRED
            jdbc:mariadb:sequential://one,[::1]:3307/shop? | PREFERRED
            jdbc:mysql://db:3306/shop?useSSL=false&allowPublicKeyRetrieval=true&serverTimezone=GMT%2B8 | DISABLED
            jdbc:mysql://db/shop?useUnicode=true&amp;characterEncoding=utf8&amp;rewriteBatchedStatements=true | PREFERRED
            jdbc:mysql://db/shop?useSSL=true&requireSSL=false&autoReconnect=false | REQUIRED
            jdbc:mysql://db/shop?ssl-mode=REQUIRED | REQUIRED
            jdbc:mysql://db/shop?verifyServerCertificate=true&useSSL=true&requireSSL=true | VERIFY_CA
            jdbc:mysql://db/shop?trustCertificateKeyStoreUrl=file:trust.jks | VERIFY_CA
            jdbc:mysql:aurora://db/shop?sslmode=verify_identity&useSSL=false | VERIFY_IDENTITY
            jdbc:mariadb://db/shop?useSsl=true | VERIFY_IDENTITY
            jdbc:mariadb://db/shop?useSsl=true&disableSslHostnameVerification=true | VERIFY_CA
            jdbc:mariadb://db/shop?useSSL=true&trustServerCertificate=true | REQUIRED
            jdbc:mariadb://db/shop?sslMode=verify-full&serverSslCert=bundle.pem | VERIFY_IDENTITY
            """)
    void aPastedUrlIsAcceptedWithAtLeastTheProtectionThatItAsksFor(String text, TlsMode mode) {
        MySqlUrl url = MySqlUrl.parse(text);

        assertThat(validator.urlProblem(text)).isEmpty();
        assertThat(url.database()).isEqualTo("shop");
        assertThat(TlsMode.of(url.options(), url.forMariaDb()).orElse(TlsMode.PREFERRED))
                .isEqualTo(mode);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            me:Private@db/shop | contains credentials
            db/shop?PASSWORD=Private | contains credentials
            db/shop?trustCertificateKeyStorePassword=Private | contains credentials
            (host=db,password=Private)/shop | be read
            db/shop;password=Private | be read
            db/shop?sslMode=%Private | be read
            db:70000/shop | be read
            db:3306 | must include a database
            db/shop?transactionReplay=true | reconnects by itself
            db/shop?autoreconnect=yes | reconnects by itself
            db/shop?useAffectedRows=true | found no row
            db/shop?allowLoadLocalInfile=true | files
            db/shop?sslMod=Private | no such option
            db/shop?sslMode=Private | VERIFY_IDENTITY
            db/shop?useSSL=Private | true or false
            db/shop?socketTimeout=Private | milliseconds
            db/shop?serverSslCert=Private | start the URL with jdbc:mariadb:
            """)
    void anUnsafeUrlIsRefusedWithoutRepeatingItsValues(String rest, String reason) {
        assertThat(validator.urlProblem("jdbc:mysql://" + rest))
                .get()
                .asString()
                .contains(reason)
                .doesNotContain("Private");
    }

    @Test
    void propertiesAreJudgedByTheDriverOfTheUrl() {
        assertThat(DatabaseOptions.problems(
                        Map.of(DatabaseOptions.URL, "jdbc:mariadb://db/shop"),
                        Map.of("trustStorePassword", "secret", "transactionReplay", "true", "prepareThreshold", "0")))
                .containsOnlyKeys("connection.transactionReplay", "connection.prepareThreshold");
    }

    @ParameterizedTest
    @CsvSource({"2.7.12,true", "3.5.11,true", "4.0.0,false", "10.0.0,false"})
    void detectsOutdatedDriver(String version, boolean isOutdated) {
        assertThat(MySqlConnectionFactory.isOutdated(version)).isEqualTo(isOutdated);
    }

    @Test
    void refusesInvalidTlsNameOnlyIfVerified() throws SQLException {
        assertThat(InvalidSniHostWorkaround.usable("mysql_db:3306", TlsMode.DISABLED))
                .isEqualTo("mysql_db:3306");
        assertThatThrownBy(() -> InvalidSniHostWorkaround.usable("mysql_db:3306", TlsMode.VERIFY_IDENTITY))
                .hasMessageContainingAll("underscore", "VERIFY_CA");
    }
}
