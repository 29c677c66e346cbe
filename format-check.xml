<?xml version="1.0" encoding="UTF-8"?>
<!-- The format check of all modules. In each of them it would delay the next one; here it runs on the core that is idle
     while `benchmarks` compiles. Spotless looks only below its POM, so this file must stay at the top. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.ackmark</groupId>
    <artifactId>ackmark</artifactId>
    <version>1.1.0</version>
    <relativePath>pom.xml</relativePath>
  </parent>
  <artifactId>ackmark-format-check</artifactId>
  <packaging>pom</packaging>
  <name>Ackmark format check</name>

  <dependencies>
    <!-- Only so that it starts together with `benchmarks`. -->
    <dependency>
      <groupId>org.ackmark</groupId>
      <artifactId>ackmark-quorum</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>check</goal>
            </goals>
            <configuration>
              <java>
                <includes>
                  <include>*/src/*/java/**/*.java</include>
                  <include>wal/powerloss/src/*/java/**/*.java</include>
                  <include>benchmarks/peers/src/*/java/**/*.java</include>
                </includes>
              </java>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
