<?xml version="1.0" encoding="UTF-8"?>
<!-- The Kotlin recipe of sdk-generated/contract-types.md. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>orders</artifactId>
  <version>1</version>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>17</maven.compiler.release>
    <kotlin.compiler.daemon>false</kotlin.compiler.daemon>
    <kotlin.compiler.jvmTarget>17</kotlin.compiler.jvmTarget>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.agwp</groupId>
      <artifactId>agwp-kotlin</artifactId>
      <version>2.0.0-SNAPSHOT</version>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>src/main/kotlin</sourceDirectory>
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
          <generatorName>kotlin-spring</generatorName>
          <typeMappings>DateTime=java.time.Instant,string+duration=java.time.Duration,decimal=Decimal,integer=kotlin.Long</typeMappings>
          <importMappings>Decimal=dev.agwp.kotlin.Decimal</importMappings>
          <configOptions>
            <sourceFolder>src/main/kotlin</sourceFolder>
            <generateJsonIncludeAnnotations>true</generateJsonIncludeAnnotations>
            <generateJsonSetterNullsAnnotations>false</generateJsonSetterNullsAnnotations>
            <enumPropertyNaming>UPPERCASE</enumPropertyNaming>
            <useBeanValidation>false</useBeanValidation>
            <documentationProvider>none</documentationProvider>
            <annotationLibrary>none</annotationLibrary>
          </configOptions>
        </configuration>
      </plugin>
      <!-- end::generator -->
      <plugin>
        <groupId>org.jetbrains.kotlin</groupId>
        <artifactId>kotlin-maven-plugin</artifactId>
        <version>2.4.21</version>
        <executions><execution><goals><goal>compile</goal></goals></execution></executions>
      </plugin>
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
