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
  <artifactId>agwp-dist</artifactId>
  <packaging>pom</packaging>
  <name>AGWP distribution</name>
  <description>The archive with the commands, their launchers, shell completions and licences.</description>

  <properties>
    <dist.directory>${project.build.directory}/agwp</dist.directory>
  </properties>

  <!-- The contents of the runnable jars. These dependencies set the build order and determine which licences are collected. -->
  <dependencies>
    <dependency>
      <groupId>dev.agwp</groupId>
      <artifactId>agwp-app</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.agwp</groupId>
      <artifactId>agwp-contract-diff</artifactId>
    </dependency>
    <dependency>
      <!-- Optional in agwp-worker, but bundled in ag-worker and ag-lease. -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>${slf4j.version}</version>
    </dependency>
    <!-- Optional in their modules, but bundled in agwp and contract-diff. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <version>${slf4j.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <configuration>
          <exportAntProperties>false</exportAntProperties>
        </configuration>
        <executions>
          <execution>
            <id>commands</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <macrodef name="command">
                  <attribute name="name"/>
                  <attribute name="module"/>
                  <sequential>
                    <copy file="${project.basedir}/../../@{module}/target/@{name}.jar" todir="${dist.directory}/lib"/>
                    <copy file="${project.basedir}/src/bin/launcher" tofile="${dist.directory}/bin/@{name}"/>
                    <copy file="${project.basedir}/src/bin/launcher.cmd" tofile="${dist.directory}/bin/@{name}.cmd"/>
                  </sequential>
                </macrodef>
                <delete includeemptydirs="true">
                  <fileset dir="${project.build.directory}" includes="agwp/**,agwp-*-bin.tar.gz"/>
                </delete>
                <command name="agwp" module="server/cli"/>
                <command name="agwp-server" module="server/app"/>
                <command name="ag-worker" module="sdk-java/worker"/>
                <command name="ag-lease" module="sdk-java/worker"/>
                <command name="contract-diff" module="spec/contract-diff"/>
                <fixcrlf srcdir="${dist.directory}/bin" includes="*.cmd" eol="crlf"/>
                <chmod dir="${dist.directory}/bin" includes="*" perm="755"/>
                <copy todir="${dist.directory}/lib">
                  <fileset dir="${project.basedir}/src/lib"/>
                </copy>
                <copy file="${project.basedir}/README.md" todir="${dist.directory}"/>
                <copy file="${project.basedir}/../../LICENSE" todir="${dist.directory}"/>
                <java sourcefile="${project.basedir}/src/build/WriteCompletions.java" fork="true" failonerror="true">
                  <classpath>
                    <filelist dir="${dist.directory}/lib" files="agwp-server.jar,ag-worker.jar,contract-diff.jar"/>
                  </classpath>
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <arg value="${dist.directory}/completions"/>
                </java>
                <!-- The commands also start without class-data archives, so a JVM that cannot write them does not fail the build. -->
                <exec executable="sh" osfamily="unix" output="${project.build.directory}/training.log">
                  <env key="JAVA_HOME" value="${java.home}"/>
                  <arg value="${dist.directory}/lib/train.sh"/>
                </exec>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>remove-empty-licence-directories</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete includeemptydirs="true">
                  <dirset dir="${dist.directory}/licenses" includes="*"/>
                </delete>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>licence-files</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>dev.agwp</excludeGroupIds>
              <includes>**/*LICENSE*,**/*NOTICE*,**/license.txt</includes>
              <outputDirectory>${dist.directory}/licenses</outputDirectory>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <stripType>true</stripType>
              <overWriteReleases>true</overWriteReleases>
              <silent>true</silent>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>licence-list</id>
            <phase>package</phase>
            <goals>
              <goal>add-third-party</goal>
            </goals>
            <configuration>
              <acceptPomPackaging>true</acceptPomPackaging>
              <outputDirectory>${dist.directory}/licenses</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.7.1</version>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/build/assembly.xml</descriptor>
              </descriptors>
              <finalName>agwp-${product.version}</finalName>
              <tarLongFileMode>posix</tarLongFileMode>
              <attach>false</attach>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
