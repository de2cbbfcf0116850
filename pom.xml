<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.effectivelyonce</groupId>
  <artifactId>effectively-once</artifactId>
  <version>0.5.0</version>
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
    <module>testing/reporting</module>
    <module>common/core</module>
    <module>common/sink</module>
    <module>common/http</module>
    <module>common/database</module>
    <module>testing/local-stack/parts</module>
    <module>testing/local-stack</module>
    <module>dedupe-jdbc-sink</module>
    <module>es-versioned-sink</module>
    <module>idempotent-http-sink</module>
    <module>outbox-smt</module>
    <module>outbox-source</module>
    <module>bundle/plugin</module>
    <module>bundle</module>
    <module>cli</module>
    <!-- the slowest module begins first -->
    <module>testing/end-to-end</module>
    <module>testing/command</module>
    <module>testing/compatibility</module>
    <module>testing/local-stack/tests</module>
    <module>testing/benchmarks</module>
    <module>testing/manual</module>
  </modules>

  <properties>
    <maven.build.timestamp.format>yyyyMMdd-HHmmss</maven.build.timestamp.format>
    <build.time>${maven.build.timestamp}</build.time>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-30T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>17</maven.compiler.release>

    <!-- What the plugins are compiled against; workers from 3.7 on run them. -->
    <connect-api.version>4.1.2</connect-api.version>
    <maven-artifact.version>3.9.6</maven-artifact.version>

    <!-- What ships inside the plugin archives. -->
    <postgresql.version>42.7.15</postgresql.version>
    <mariadb-driver.version>3.5.11</mariadb-driver.version>
    <jackson.version>2.21.10</jackson.version>
    <!-- only to compile against the driver; the version that its own pom names -->
    <checker-qual.version>3.55.1</checker-qual.version>

    <!-- The real parts that local-stack starts as processes of their own. -->
    <!-- 4.3.0 to 4.4.0 can lose a committed transaction when a single broker is killed: KAFKA-20734 -->
    <broker.version>4.2.1</broker.version>
    <worker.version>4.3.1</worker.version>
    <debezium.version>3.8.0.Final</debezium.version>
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
    <apicurio-registry.version>2.3.1.Final</apicurio-registry.version>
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
    <!-- bin/compatibility builds and tests the Javadoc jars -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.deploy.skip>false</maven.deploy.skip>
    <!-- the console has progress and failures, and target/*-reports what tests and plugins log -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- read by the extension in .mvn/extensions.xml -->
    <buildtime.output.csv>true</buildtime.output.csv>
    <buildtime.output.csv.file>${project.root}/target/build-steps.csv</buildtime.output.csv.file>
    <short-lived.jvm>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+UseTransparentHugePages -XX:MetaspaceSize=256m</short-lived.jvm>
    <slf4j.version>2.0.17</slf4j.version>
    <!-- what the profile mutation changes in a module, and the tests that have to notice it -->
    <mutation.classes>none</mutation.classes>
    <mutation.tests>none</mutation.tests>
    <junit.version>5.14.4</junit.version>
    <junit-platform.version>1.14.4</junit-platform.version>
    <jqwik.version>1.9.3</jqwik.version>
    <archunit.version>1.5.1</archunit.version>
    <asm.version>9.11.1</asm.version>
    <assertj.version>3.27.7</assertj.version>
    <commonmark.version>0.27.0</commonmark.version>
    <snakeyaml.version>2.5</snakeyaml.version>
    <json-schema-validator.version>1.5.9</json-schema-validator.version>
    <awaitility.version>4.3.0</awaitility.version>
    <jfr-converter.version>4.5</jfr-converter.version>
    <jmh.version>1.37</jmh.version>
    <picocli.version>4.7.7</picocli.version>
    <progressbar.version>0.10.1</progressbar.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <error-prone.version>2.42.0</error-prone.version>
    <!-- its checks are three quarters of a build's work: switch them off to run something quickly -->
    <error-prone.options>-XepExcludedPaths:.*/generated-sources/.*</error-prone.options>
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
            <!-- Loads Error Prone once. As a plugin of javac it is loaded for each compilation, which takes longer than its checks. -->
            <compilerId>javac-with-errorprone</compilerId>
            <showWarnings>true</showWarnings>
            <failOnWarning>true</failOnWarning>
            <compilerArgs>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>${error-prone.options}</arg>
              <!-- set by the execution "analysis" below -->
              <arg>${error-prone.by.goal}</arg>
              <arg>-Xlint:all,-processing,-serial,-classfile,-options,-try</arg>
            </compilerArgs>
          </configuration>
          <dependencies>
            <dependency>
              <groupId>org.codehaus.plexus</groupId>
              <artifactId>plexus-compiler-javac-errorprone</artifactId>
              <!-- Maven 3.8 cannot load later versions -->
              <version>2.15.0</version>
            </dependency>
            <dependency>
              <groupId>com.google.errorprone</groupId>
              <artifactId>error_prone_core</artifactId>
              <version>${error-prone.version}</version>
            </dependency>
          </dependencies>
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
            <!-- A module without a named test writes no summary, and would fail by the one of an earlier build. -->
            <summaryFile>${project.build.directory}/failsafe-reports/summary-${build.time}.xml</summaryFile>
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
          <executions>
            <execution>
              <!-- The jar of MariaDB's driver lacks the text of the LGPL. Each module that ships it gives this a phase. -->
              <id>mariadb-licence</id>
              <phase>none</phase>
              <goals>
                <goal>unpack</goal>
              </goals>
              <configuration>
                <artifactItems>
                  <artifactItem>
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>license-maven-plugin</artifactId>
                    <version>2.7.1</version>
                    <includes>META-INF/licenses/lgpl_v2_1/license.txt</includes>
                    <overWrite>true</overWrite>
                    <outputDirectory>${project.build.directory}/licences/mariadb-java-client-${mariadb-driver.version}-jar</outputDirectory>
                    <fileMappers>
                      <org.codehaus.plexus.components.io.filemappers.MergeFileMapper>
                        <targetName>LICENSE</targetName>
                      </org.codehaus.plexus.components.io.filemappers.MergeFileMapper>
                    </fileMappers>
                  </artifactItem>
                </artifactItems>
              </configuration>
            </execution>
          </executions>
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
              <includes>
                <include>src/main/java/**/*.java</include>
                <include>src/test/java/**/*.java</include>
                <include>examples/*/src/**/*.java</include>
              </includes>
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
              <inherited>false</inherited>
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
                  <requirePluginVersions>
                    <!-- a lifecycle that nobody runs here -->
                    <unCheckedPluginList>org.apache.maven.plugins:maven-site-plugin</unCheckedPluginList>
                  </requirePluginVersions>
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
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.6.1</version>
        <executions>
          <execution>
            <!-- Maven can't name a module without also printing a heading for each plugin. -->
            <id>progress</id>
            <goals>
              <goal>bsh-property</goal>
            </goals>
            <configuration>
              <source>System.out.println("Building " + project.getArtifactId());</source>
            </configuration>
          </execution>
          <execution>
            <!--
              Static analysis takes longer than the unit tests, so the goal "test" leaves it out. A profile can't depend on the goal.
              Maven doesn't compile unchanged classes again, so a file tells the next other build to treat them all as outdated.
            -->
            <id>analysis</id>
            <goals>
              <goal>bsh-property</goal>
            </goals>
            <configuration>
              <source>
                File unchecked = new File(project.getBuild().getDirectory(), "not-analysed");
                Properties options = project.getProperties();
                if (session.getGoals().contains("test")) {
                  options.setProperty("error-prone.by.goal", "-XepDisableAllChecks");
                  unchecked.getParentFile().mkdirs();
                  unchecked.createNewFile();
                } else {
                  // This option changes nothing, but the argument can't be empty.
                  options.setProperty("error-prone.by.goal", "-XepIgnoreUnknownCheckNames");
                  if (unchecked.delete()) {
                    options.setProperty("lastModGranularityMs", String.valueOf(Integer.MIN_VALUE));
                  }
                }
              </source>
            </configuration>
          </execution>
        </executions>
      </plugin>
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
    <!-- Builds the archives without tests, static analysis and sources. -->
    <profile>
      <id>quick</id>
      <properties>
        <maven.test.skip>true</maven.test.skip>
        <maven.source.skip>true</maven.source.skip>
        <error-prone.options>-XepDisableAllChecks</error-prone.options>
      </properties>
    </profile>
    <!-- Changes the writer's decisions and the tracking of offsets, one place at a time, and counts how often the tests notice. -->
    <profile>
      <id>mutation</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>1.20.4</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>1.2.3</version>
              </dependency>
            </dependencies>
            <configuration>
              <targetClasses>${mutation.classes}</targetClasses>
              <targetTests>${mutation.tests}</targetTests>
              <excludedTestClasses>
                <tests>*MemoryTest</tests>
              </excludedTestClasses>
              <jvmArgs>
                <arg>-XX:+UseSerialGC</arg>
                <arg>-XX:TieredStopAtLevel=1</arg>
                <arg>-Dproject.root=${project.root}</arg>
              </jvmArgs>
              <outputFormats>HTML,CSV</outputFormats>
              <mutationThreshold>85</mutationThreshold>
              <failWhenNoMutations>false</failWhenNoMutations>
              <skipTests>false</skipTests>
            </configuration>
            <executions>
              <execution>
                <phase>package</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- What Maven Central asks for: Javadoc, and signatures by the key in MAVEN_GPG_KEY. deploy writes it all to target/central. -->
    <profile>
      <id>release</id>
      <properties>
        <maven.javadoc.skip>false</maven.javadoc.skip>
        <maven.install.skip>true</maven.install.skip>
        <altDeploymentRepository>central::file:${project.root}/target/central</altDeploymentRepository>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <executions>
              <execution>
                <id>signatures</id>
                <goals>
                  <goal>sign</goal>
                </goals>
                <configuration>
                  <signer>bc</signer>
                  <skip>${maven.deploy.skip}</skip>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <!-- The LGPL wants the source of MariaDB's driver offered beside the archives that contain it. -->
                <id>mariadb-source</id>
                <inherited>false</inherited>
                <phase>package</phase>
                <goals>
                  <goal>copy</goal>
                </goals>
                <configuration>
                  <artifactItems>
                    <artifactItem>
                      <groupId>org.mariadb.jdbc</groupId>
                      <artifactId>mariadb-java-client</artifactId>
                      <version>${mariadb-driver.version}</version>
                      <classifier>sources</classifier>
                    </artifactItem>
                  </artifactItems>
                  <outputDirectory>${project.build.directory}/third-party</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>tested</id>
      <activation>
        <file>
          <exists>${basedir}/src/test/java</exists>
        </file>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.effectivelyonce</groupId>
          <artifactId>reporting</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- Tests that are asked for by name run alone, even if they are slow. Most modules of such a build have none of them. -->
    <profile>
      <id>named-unit-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <it.test>NONE</it.test>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
      </properties>
    </profile>
    <profile>
      <id>named-tests</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <excluded.tags/>
        <test>NONE</test>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
      </properties>
    </profile>
  </profiles>
</project>
