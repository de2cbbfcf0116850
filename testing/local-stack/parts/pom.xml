<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.effectivelyonce</groupId>
    <artifactId>effectively-once</artifactId>
    <version>0.5.0</version>
    <relativePath>../../..</relativePath>
  </parent>

  <artifactId>local-stack-parts</artifactId>
  <packaging>pom</packaging>
  <name>Effectively Once :: local-stack :: parts</name>
  <description>The class path of each real server, resolved separately and copied to its own target/lib.</description>

  <properties>
    <!-- only used within this repository -->
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- After the unit tests, so that they need not wait for the servers' download. A part whose jars they read comes earlier. -->
    <part.phase>package</part.phase>
  </properties>

  <modules>
    <module>broker</module>
    <module>worker</module>
    <module>worker-3.7</module>
    <module>worker-3.9</module>
    <module>worker-4.1</module>
    <module>worker-4.2</module>
    <module>worker-4.4</module>
    <module>worker-secured</module>
    <module>worker-log4j</module>
    <module>mirror-maker</module>
    <module>jmx-exporter</module>
    <module>debezium-postgres</module>
    <module>debezium-mysql</module>
    <module>debezium-jdbc</module>
    <module>apicurio-avro</module>
    <module>elasticsearch</module>
    <module>elasticsearch-security</module>
    <module>elasticsearch-jdk17</module>
    <module>elasticsearch-7</module>
    <module>opensearch-2</module>
    <module>opensearch-3</module>
  </modules>

  <build>
    <plugins>
      <!-- nothing here is published -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>pom</id>
            <phase>none</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>${part.phase}</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
