<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.effectivelyonce</groupId>
  <artifactId>effectively-once</artifactId>
  <version>0.2.0</version>
  <packaging>pom</packaging>

  <name>Effectively Once</name>
  <description>Kafka Connect plugins that make at-least-once delivery harmless.</description>
  <url>https://effectivelyonce.io</url>
  <inceptionYear>2026</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
      <distribution>repo</distribution>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The Effectively Once authors</name>
      <organization>Effectively Once</organization>
      <organizationUrl>https://effectivelyonce.io</organizationUrl>
    </developer>
  </developers>
  <scm child.scm.url.inherit.append.path="false" child.scm.connection.inherit.append.path="false">
    <url>https://github.com/effectivelyonce/effectively-once</url>
    <connection>scm:git:https://github.com/effectivelyonce/effectively-once.git</connection>
  </scm>

  <modules>
    <module>common/core</module>
    <module>common/sink</module>
    <module>common/http</module>
    <module>common/database</module>
    <module>local-stack/parts</module>
    <module>local-stack</module>
    <module>dedupe-jdbc-sink</module>
    <module>es-versioned-sink</module>
    <module>idempotent-http-sink</module>
    <module>outbox-smt</module>
    <module>outbox-source</module>
    <module>bundle/plugin</module>
    <module>bundle</module>
    <!-- the slowest module begins first -->
    <module>end-to-end</module>
    <module>cli</module>
    <module>compatibility</module>
    <module>local-stack/tests</module>
    <module>benchmarks</module>
    <module>site</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-30T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>17</maven.compiler.release>

    <!-- What the plugins are compiled against; workers from 3.7 on run them. -->
    <connect-api.version>4.1.2</connect-api.version>

    <!-- What ships inside the plugin archives. -->
    <postgresql.version>42.7.15</postgresql.version>
    <mariadb-driver.version>3.5.11</mariadb-driver.version>
    <jackson.version>2.21.10</jackson.version>
    <!-- only to compile against the driver; the version that its own pom names -->
    <checker-qual.version>3.55.1</checker-qual.version>

    <!-- The real parts that local-stack starts as processes of their own. -->
    <broker.version>4.4.0</broker.version>
    <worker.version>4.3.1</worker.version>
    <debezium.version>3.7.1.Final</debezium.version>
    <elasticsearch.version>9.5.3</elasticsearch.version>
    <elasticsearch-jdk17.version>8.19.0</elasticsearch-jdk17.version>
    <elasticsearch-7.version>7.17.29</elasticsearch-7.version>
    <elasticsearch-7-log4j.version>2.17.1</elasticsearch-7-log4j.version>
    <opensearch-2.version>2.19.6</opensearch-2.version>
    <opensearch-2-log4j.version>2.25.4</opensearch-2-log4j.version>
    <opensearch-3.version>3.9.0</opensearch-3.version>
    <opensearch-3-log4j.version>2.25.5</opensearch-3-log4j.version>
    <jmx-exporter.version>1.0.1</jmx-exporter.version>
    <worker-slf4j.version>1.7.36</worker-slf4j.version>
    <!-- the converter and registry client of the Avro tests -->
    <apicurio.version>2.6.13.Final</apicurio.version>
    <!-- Oracle's driver, which is not shipped: tests supply it as a user would -->
    <mysql-driver.version>9.7.0</mysql-driver.version>
    <!-- the peer of bin/bench jdbc -->
    <debezium-jdbc.version>3.6.0.Final</debezium-jdbc.version>
    <!-- and the other lines that the packaged plugins must run with -->
    <worker-3.7.version>3.7.2</worker-3.7.version>
    <worker-3.9.version>3.9.2</worker-3.9.version>
    <worker-4.1.version>4.1.2</worker-4.1.version>
    <worker-4.2.version>4.2.1</worker-4.2.version>
    <worker-4.4.version>4.4.0</worker-4.4.version>

    <!-- Tests and tools. -->
    <!-- bin/compatibility runs the tests with this tag -->
    <excluded.tags>slow</excluded.tags>
    <short-lived.jvm>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+UseTransparentHugePages</short-lived.jvm>
    <slf4j.version>2.0.17</slf4j.version>
    <junit.version>5.14.4</junit.version>
    <jqwik.version>1.9.3</jqwik.version>
    <archunit.version>1.5.1</archunit.version>
    <asm.version>9.11.1</asm.version>
    <assertj.version>3.27.7</assertj.version>
    <commonmark.version>0.27.0</commonmark.version>
    <snakeyaml.version>2.5</snakeyaml.version>
    <json-schema-validator.version>1.5.9</json-schema-validator.version>
    <awaitility.version>4.3.0</awaitility.version>
    <jmh.version>1.37</jmh.version>
    <picocli.version>4.7.7</picocli.version>
    <progressbar.version>0.10.1</progressbar.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <error-prone.version>2.42.0</error-prone.version>
    <!-- its checks are three quarters of a build's work: switch them off to run something quickly -->
    <error-prone.options/>
    <palantir-java-format.version>2.101.0</palantir-java-format.version>

    <!-- Where local-stack finds the parts, and tests find the packaged plugins. -->
    <project.root>${maven.multiModuleProjectDirectory}</project.root>
  </properties>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.4.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.15.0</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <failOnWarning>true</failOnWarning>
            <compilerArgs>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>-Xplugin:ErrorProne ${error-prone.options}</arg>
              <arg>-Xlint:all,-processing,-serial,-classfile,-options,-try</arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>${error-prone.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.0</version>
          <configuration>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
              <manifestEntries>
                <Bundle-License>Apache-2.0</Bundle-License>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.6</version>
          <configuration>
            <systemPropertyVariables>
              <project.root>${project.root}</project.root>
            </systemPropertyVariables>
            <!-- over before the better compiler has paid off: half the processor time -->
            <argLine>${short-lived.jvm}</argLine>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.5.6</version>
          <configuration>
            <excludedGroups>${excluded.tags}</excludedGroups>
            <systemPropertyVariables>
              <project.root>${project.root}</project.root>
            </systemPropertyVariables>
            <argLine>${short-lived.jvm}</argLine>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.9.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.7.1</version>
          <configuration>
            <tarLongFileMode>posix</tarLongFileMode>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.4.0</version>
          <executions>
            <execution>
              <id>sources</id>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <doclint>all,-missing</doclint>
            <failOnWarnings>true</failOnWarnings>
            <notimestamp>true</notimestamp>
            <quiet>true</quiet>
            <additionalJOptions>
              <additionalJOption>-J-XX:+UseSerialGC</additionalJOption>
              <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
            </additionalJOptions>
          </configuration>
          <executions>
            <execution>
              <id>javadoc</id>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
        </plugin>
        <plugin>
          <!-- A checksum beside each archive, in the form that sha512sum checks. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
          <executions>
            <execution>
              <id>checksums</id>
              <phase>package</phase>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <target>
                  <checksum algorithm="SHA-512" fileext=".sha512" format="MD5SUM" forceoverwrite="yes">
                    <fileset dir="${project.build.directory}" includes="${archive.name}.zip,${archive.name}.tar.gz"/>
                  </checksum>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.11.0</version>
          <configuration>
            <java>
              <palantirJavaFormat>
                <version>${palantir-java-format.version}</version>
              </palantirJavaFormat>
              <removeUnusedImports/>
              <trimTrailingWhitespace/>
              <endWithNewline/>
            </java>
            <lineEndings>UNIX</lineEndings>
          </configuration>
          <executions>
            <execution>
              <phase>verify</phase>
              <goals>
                <goal>check</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.6.2</version>
          <executions>
            <execution>
              <id>tools</id>
              <goals>
                <goal>enforce</goal>
              </goals>
              <configuration>
                <rules>
                  <requireMavenVersion>
                    <version>[3.8.6,)</version>
                  </requireMavenVersion>
                  <requireJavaVersion>
                    <version>[17,)</version>
                  </requireJavaVersion>
                  <requirePluginVersions>
                    <!-- a lifecycle that nobody runs here -->
                    <unCheckedPluginList>org.apache.maven.plugins:maven-site-plugin</unCheckedPluginList>
                  </requirePluginVersions>
                </rules>
              </configuration>
            </execution>
            <execution>
              <!-- what a public repository refuses a POM without, whether inherited or not -->
              <id>pom</id>
              <goals>
                <goal>enforce</goal>
              </goals>
              <configuration>
                <rules>
                  <requireProperty>
                    <property>project.name</property>
                    <regex>Effectively Once.*</regex>
                  </requireProperty>
                  <requireProperty>
                    <property>project.description</property>
                  </requireProperty>
                  <requireProperty>
                    <property>project.url</property>
                    <regex>https://[^/]*</regex>
                  </requireProperty>
                  <requireProperty>
                    <property>project.licenses[0].name</property>
                  </requireProperty>
                  <requireProperty>
                    <property>project.licenses[0].url</property>
                  </requireProperty>
                  <requireProperty>
                    <property>project.developers[0].name</property>
                  </requireProperty>
                  <requireProperty>
                    <property>project.developers[0].organization</property>
                  </requireProperty>
                  <requireProperty>
                    <property>project.scm.connection</property>
                    <regex>scm:git:https://.*/effectively-once\.git</regex>
                  </requireProperty>
                  <requireProperty>
                    <property>project.scm.url</property>
                    <regex>https://.*/effectively-once</regex>
                  </requireProperty>
                </rules>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <!-- Builds the archives without tests, static analysis, Javadoc and sources. -->
    <profile>
      <id>quick</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <maven.javadoc.skip>true</maven.javadoc.skip>
        <maven.source.skip>true</maven.source.skip>
        <error-prone.options>-XepDisableAllChecks</error-prone.options>
      </properties>
    </profile>
    <!-- A test that is asked for by name runs even if it is slow. -->
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <excluded.tags/>
      </properties>
    </profile>
  </profiles>
</project>
