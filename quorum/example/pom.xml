<?xml version="1.0" encoding="UTF-8"?>
<!-- A project that uses Ackmark's log, store and replicas, and a file system that loses power in its tests.
     `mvn verify` compiles it, and runs it on the class path and on the module path. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.example</groupId>
  <artifactId>ackmark-example</artifactId>
  <version>1</version>

  <properties>
    <ackmark.version>1.4.0</ackmark.version>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.ackmark</groupId>
        <artifactId>ackmark-bom</artifactId>
        <version>${ackmark.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- The log and the store. -->
    <dependency>
      <groupId>org.ackmark</groupId>
      <artifactId>ackmark-wal</artifactId>
    </dependency>
    <!-- Only for the mmap variants. -->
    <dependency>
      <groupId>org.ackmark</groupId>
      <artifactId>ackmark-wal-mmap</artifactId>
      <type>pom</type>
    </dependency>
    <!-- Only for replicas. -->
    <dependency>
      <groupId>org.ackmark</groupId>
      <artifactId>ackmark-quorum</artifactId>
    </dependency>
    <!-- Only for tests that cut the power under the program's own files. -->
    <dependency>
      <groupId>org.ackmark</groupId>
      <artifactId>ackmark-powerloss</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>6.1.3</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Finds a JDK 25 where Maven itself runs on an older Java. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <goals>
              <goal>select-jdk-toolchain</goal>
            </goals>
            <configuration>
              <version>[25,)</version>
              <!-- Also where Maven runs on that JDK: the java on the PATH may be another. -->
              <useJdk>Never</useJdk>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <executions>
          <execution>
            <id>group</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>java</executable>
              <arguments>
                <!-- Every variant but memory: without this flag Java 25 prints a warning. -->
                <argument>--enable-native-access=ALL-UNNAMED</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>org.example.Example</argument>
                <argument>group</argument>
                <argument>${project.build.directory}/data/group</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>mmap-group</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>java</executable>
              <arguments>
                <argument>--enable-native-access=ALL-UNNAMED</argument>
                <!-- The mmap variants also need these. -->
                <argument>--add-exports=java.base/sun.nio.ch=ALL-UNNAMED</argument>
                <argument>--add-opens=java.base/java.lang.reflect=ALL-UNNAMED</argument>
                <!-- And without these Java 25 and chronicle-bytes print warnings. -->
                <argument>--sun-misc-unsafe-memory-access=allow</argument>
                <argument>--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED</argument>
                <argument>-classpath</argument>
                <classpath/>
                <argument>org.example.Example</argument>
                <argument>mmap-group</argument>
                <argument>${project.build.directory}/data/mmap-group</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>module-path</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>java</executable>
              <arguments>
                <argument>--enable-native-access=org.ackmark.wal,org.jnrproject.jffi</argument>
                <!-- Only for the mmap variants. Chronicle's jars don't say which modules they need. -->
                <argument>--add-modules=ALL-MODULE-PATH,ALL-DEFAULT</argument>
                <argument>--add-exports=java.base/sun.nio.ch=chronicle.core</argument>
                <argument>--add-opens=java.base/java.lang.reflect=chronicle.core</argument>
                <argument>--sun-misc-unsafe-memory-access=allow</argument>
                <argument>--add-exports=java.base/jdk.internal.ref=chronicle.core</argument>
                <argument>--module-path</argument>
                <modulepath/>
                <argument>--module</argument>
                <argument>org.example/org.example.Example</argument>
                <argument>mmap-group</argument>
                <argument>${project.build.directory}/data/module-path</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
