<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.ackmark</groupId>
    <artifactId>ackmark</artifactId>
    <version>1.4.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>ackmark-bom</artifactId>
  <packaging>pom</packaging>
  <name>Ackmark BOM</name>
  <description>The versions of the artifacts of Ackmark that other projects may depend on.</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.ackmark</groupId>
        <artifactId>ackmark-wal</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ackmark</groupId>
        <artifactId>ackmark-wal-mmap</artifactId>
        <version>${project.version}</version>
        <type>pom</type>
      </dependency>
      <dependency>
        <groupId>org.ackmark</groupId>
        <artifactId>ackmark-powerloss</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ackmark</groupId>
        <artifactId>ackmark-quorum</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ackmark</groupId>
        <artifactId>ackmark-ratis</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <pomElements>
            <!-- As it stands here: a project that imports it must not get the versions that the parent manages. -->
            <dependencyManagement>keep</dependencyManagement>
          </pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
