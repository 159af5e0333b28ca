<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>shop</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <build>
    <plugins>
      <plugin>
        <groupId>dev.agwp</groupId>
        <artifactId>contract-diff-maven-plugin</artifactId>
        <version>@project.version@</version>
        <executions>
          <execution>
            <id>an-addition-passes</id>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
          <execution>
            <id>skipped</id>
            <goals>
              <goal>check</goal>
            </goals>
            <configuration>
              <before>missing.yaml</before>
              <skip>true</skip>
            </configuration>
          </execution>
          <execution>
            <id>a-break-fails</id>
            <goals>
              <goal>check</goal>
            </goals>
            <configuration>
              <before>new.yaml</before>
              <after>old.yaml</after>
              <arguments>--format=oneline</arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
