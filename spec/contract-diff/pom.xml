<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.agwp</groupId>
    <artifactId>agwp</artifactId>
    <version>2.0.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>agwp-contract-diff</artifactId>
  <name>contract-diff</name>
  <description>Finds breaking changes in OpenAPI documents.</description>

  <properties>
    <!-- The report format of the contract-diff execution below. -->
    <format>table</format>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.agwp</groupId>
      <artifactId>agwp-spec</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>dk.brics</groupId>
      <artifactId>automaton</artifactId>
    </dependency>
    <dependency>
      <groupId>io.swagger.parser.v3</groupId>
      <artifactId>swagger-parser-v2-converter</artifactId>
    </dependency>
    <dependency>
      <!-- Without a provider, SLF4J prints a warning when the converter loads. -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <version>${slf4j.version}</version>
      <scope>runtime</scope>
      <optional>true</optional>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Else the JVM generates classes for each string concatenation at its first use, at every start of contract-diff. -->
          <compilerArgs>
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- See spec/README.md. -->
            <id>contract-diff</id>
            <configuration>
              <mainClass>dev.agwp.spec.diff.gate.WorkingContractDiff</mainClass>
              <arguments>
                <argument>${project.basedir}/../released</argument>
                <argument>${format}</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- See measurements.md. -->
            <id>measure</id>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <classpathScope>test</classpathScope>
              <commandlineArgs>-cp %classpath dev.agwp.spec.diff.Measure ${measure}</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>contract-diff</id>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/contract-diff.jar</outputFile>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>dev.agwp.spec.diff.gate.ContractDiffCommand</mainClass>
                  <manifestEntries>
                    <Multi-Release>true</Multi-Release>
                    <Implementation-Version>${product.version}</Implementation-Version>
                  </manifestEntries>
                </transformer>
              </transformers>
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
          <groupId>dev.agwp</groupId>
          <artifactId>agwp-spec</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- A second opinion beside our own comparison. -->
          <groupId>org.openapitools.openapidiff</groupId>
          <artifactId>openapi-diff-core</artifactId>
          <version>2.1.7</version>
          <scope>test</scope>
        </dependency>
        <!-- openapi-diff needs these two, which the converter's exclusions remove. -->
        <dependency>
          <groupId>io.swagger</groupId>
          <artifactId>swagger-parser-safe-url-resolver</artifactId>
          <version>1.0.76</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.swagger.parser.v3</groupId>
          <artifactId>swagger-parser-safe-url-resolver</artifactId>
          <version>${swagger-parser.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.networknt</groupId>
          <artifactId>json-schema-validator</artifactId>
          <version>${json-schema-validator.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
