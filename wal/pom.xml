<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.ackmark</groupId>
    <artifactId>ackmark</artifactId>
    <version>1.4.0</version>
  </parent>
  <artifactId>ackmark-wal</artifactId>
  <name>Ackmark wal</name>
  <description>The write-ahead log: contract, commit policies, log files, format, recovery.</description>

  <dependencies>
    <!-- The mmap variants need these two; without them they say so and the others work. -->
    <dependency>
      <groupId>net.openhft</groupId>
      <artifactId>chronicle-bytes</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>net.openhft</groupId>
      <artifactId>chronicle-core</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!-- Only where tests are compiled, so that other builds do not fetch them. -->
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!buildOnly</name>
        </property>
      </activation>
      <dependencies>
        <!-- An event loop is one of the callers in the contract. -->
        <dependency>
          <groupId>io.netty</groupId>
          <artifactId>netty-common</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.netty</groupId>
          <artifactId>netty-transport</artifactId>
          <scope>test</scope>
        </dependency>
        <!-- Fray controls the order of threads. ScheduleSearchIT makes a Java runtime for it. -->
        <dependency>
          <groupId>org.pastalab.fray</groupId>
          <artifactId>fray-core</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.pastalab.fray</groupId>
          <artifactId>fray-jvmti-linux-x8664</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.pastalab.fray.instrumentation</groupId>
          <artifactId>fray-instrumentation-jdk</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-javadoc-plugin</artifactId>
          <configuration>
            <!-- The plugin would also show the packages that are exported only to the module of the replicas. -->
            <excludePackageNames>org.ackmark.wal.commit,org.ackmark.wal.directory,org.ackmark.wal.format,org.ackmark.wal.thread</excludePackageNames>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- The contract of a log, for tests of logs in other modules. -->
          <execution>
            <id>contract</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- With -Dmaven.test.skip the other modules still depend on it, so it is built without classes. -->
              <skip>${buildOnly}</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
