<?xml version="1.0" encoding="UTF-8"?>
<!-- The Java recipe of sdk-generated/contract-types.md. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>orders</artifactId>
  <version>1</version>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>17</maven.compiler.release>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.agwp</groupId>
      <artifactId>agwp-sdk</artifactId>
      <version>2.0.0-SNAPSHOT</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- tag::generator -->
      <plugin>
        <groupId>org.openapitools</groupId>
        <artifactId>openapi-generator-maven-plugin</artifactId>
        <version>7.25.0</version>
        <executions><execution><goals><goal>generate</goal></goals></execution></executions>
        <configuration>
          <inputSpec>${project.basedir}/../orders.yaml</inputSpec>
          <modelPackage>com.example.orders</modelPackage>
          <generateApis>false</generateApis>
          <generateSupportingFiles>false</generateSupportingFiles>
          <generateModelTests>false</generateModelTests>
          <generatorName>java</generatorName>
          <library>restclient</library>
          <typeMappings>string+date-time=Instant,string+duration=Duration,decimal=Decimal,integer=Long</typeMappings>
          <importMappings>Instant=java.time.Instant,Duration=java.time.Duration,Decimal=dev.agwp.sdk.Decimal</importMappings>
          <configOptions>
            <containerDefaultToNull>true</containerDefaultToNull>
            <openApiNullable>false</openApiNullable>
            <useJakartaEe>true</useJakartaEe>
          </configOptions>
        </configuration>
      </plugin>
      <!-- end::generator -->
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.5.1</version>
      </plugin>
    </plugins>
  </build>
</project>
