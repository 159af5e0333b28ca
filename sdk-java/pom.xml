<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.agwp</groupId>
    <artifactId>agwp</artifactId>
    <version>2.0.0-SNAPSHOT</version>
  </parent>
  <artifactId>agwp-sdk</artifactId>
  <name>AGWP SDK for Java</name>
  <description>The client and the worker library.</description>

  <properties>
    <!-- The module descriptor is added to the jar, and a second build would find it there. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.agwp</groupId>
      <artifactId>agwp-attestation</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jsr310</artifactId>
    </dependency>
    <dependency>
      <groupId>jakarta.annotation</groupId>
      <artifactId>jakarta.annotation-api</artifactId>
      <version>${jakarta.annotation.version}</version>
    </dependency>
    <dependency>
      <!-- Programs have received it through this jar, and may use it without a dependency of their own. -->
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>${jspecify.version}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <!-- Only OpenTelemetryMiddleware needs it. -->
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-api</artifactId>
      <version>${opentelemetry.version}</version>
      <scope>provided</scope>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- What was generated stays until the contract, a template or an option changes: else each build would compile all again. -->
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>look-for-changes</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <uptodate property="generated.is.current"
                    targetfile="${project.build.directory}/generated-sources/openapi/.openapi-generator/openapi.yaml-client.sha256">
                  <srcfiles dir="${project.basedir}/.."
                      includes="pom.xml,spec/openapi.yaml,sdk-java/pom.xml,sdk-java/generator.yaml,sdk-java/templates/**"/>
                </uptodate>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.openapitools</groupId>
        <artifactId>openapi-generator-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>client</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <skip>${generated.is.current}</skip>
              <inputSpec>${project.basedir}/../spec/openapi.yaml</inputSpec>
              <generatorName>java</generatorName>
              <configurationFile>${project.basedir}/generator.yaml</configurationFile>
              <templateDirectory>${project.basedir}/templates</templateDirectory>
              <output>${project.build.directory}/generated-sources/openapi</output>
              <configOptions>
                <!-- Here too: the plugin tells the compiler of it. -->
                <sourceFolder>java</sourceFolder>
              </configOptions>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.moditect</groupId>
        <artifactId>moditect-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <excludePackageNames>dev.agwp.sdk.internal:dev.agwp.sdk.internal.*</excludePackageNames>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <!-- PackageSdks of sdk-generated makes of it what is handed out, as for every language. -->
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>sbom</id>
            <phase>${dry.run.phase}</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <outputName>sbom.cdx</outputName>
              <outputFormat>json</outputFormat>
              <skipAttach>true</skipAttach>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-simple</artifactId>
          <version>${slf4j.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
