<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>bin</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <!-- Explicit modes make the archive independent of the umask. -->
  <fileSets>
    <fileSet>
      <directory>${dist.directory}</directory>
      <outputDirectory/>
      <includes>
        <include>bin/*</include>
      </includes>
      <fileMode>0755</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${dist.directory}</directory>
      <outputDirectory/>
      <excludes>
        <exclude>bin/*</exclude>
        <!-- A class-data archive is valid for one JDK and one location only. -->
        <exclude>lib/*.jsa*</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
