<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.ackmark</groupId>
  <artifactId>ackmark</artifactId>
  <version>1.4.0</version>
  <packaging>pom</packaging>
  <name>Ackmark</name>
  <description>What an acknowledged write costs on this machine, and what it is worth.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <!-- What other projects may depend on. The profile program adds the rest. -->
  <modules>
    <module>wal</module>
    <module>wal/mmap</module>
    <module>wal/powerloss</module>
    <module>quorum</module>
    <module>quorum/ratis</module>
    <module>quorum/bom</module>
  </modules>

  <!-- Every version is pinned here, except those of the logs in benchmarks/peers. -->
  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2027-01-05T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- The build's folder in each module; the profile build-only moves it. -->
    <ackmark.target>target</ackmark.target>
    <buildOnly>false</buildOnly>
    <!-- The commit that is built; `ackmark package` names it, and git tells it in a checkout. -->
    <ackmark.commit/>
    <!-- The JUnit tags of the tests that run; the profile deep runs all. -->
    <ackmark.unit-tests>!deep</ackmark.unit-tests>
    <ackmark.integration-tests>quick</ackmark.integration-tests>
    <!-- Short tests end before the optimising compiler pays off. The profile deep removes these flags. -->
    <ackmark.test-flags>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</ackmark.test-flags>
    <!-- The test JVMs of a module. -->
    <ackmark.forks>2</ackmark.forks>
    <ackmark.test-memory>-XX:ErgoHeapSizeLimit=2g</ackmark.test-memory>
    <!-- jvm.options holds the flags that the launcher uses too. The class DiskWait explains the last one. -->
    <ackmark.test-jvm>@"${maven.multiModuleProjectDirectory}/jvm.options" ${ackmark.test-memory} ${ackmark.test-flags} -Djunit.jupiter.extensions.autodetection.enabled=true -Dackmark.longestDiskWaitMs=100</ackmark.test-jvm>
    <!-- Failsafe itself does not heed -DskipTests. -->
    <skipTests>false</skipTests>
    <skipITs>${skipTests}</skipITs>
    <!-- A gate that is tested must not write into the summary of the job that tests it,
         and expected text must not depend on the width of a terminal. -->
    <ackmark.hidden-from-tests>COLUMNS,GITHUB_ACTIONS,GITHUB_STEP_SUMMARY</ackmark.hidden-from-tests>

    <archunit.version>1.5.1</archunit.version>
    <chronicle-bytes.version>2026.5</chronicle-bytes.version>
    <chronicle-core.version>2026.7</chronicle-core.version>
    <commons-codec.version>1.23.0</commons-codec.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <commons-io.version>2.22.0</commons-io.version>
    <commons-lang3.version>3.22.0</commons-lang3.version>
    <commons-statistics.version>1.2</commons-statistics.version>
    <fray.version>0.9.2</fray.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jackson.version>3.3.1</jackson.version>
    <!-- Only for the third-party logs of benchmarks/peers. -->
    <jackson2.version>2.23.1</jackson2.version>
    <jmh.version>1.37</jmh.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <junit.version>6.1.3</junit.version>
    <netty.version>4.2.22.Final</netty.version>
    <picocli.version>4.7.7</picocli.version>
    <ratis.version>3.3.0</ratis.version>
    <ratis-thirdparty.version>1.1.0</ratis-thirdparty.version>
    <record-builder.version>53</record-builder.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <surefire.version>3.7.0</surefire.version>

    <error-prone.version>2.54.0</error-prone.version>
    <error-prone.matters-of-taste>-Xep:NonApiType:OFF -Xep:OperatorPrecedence:OFF -Xep:StringSplitter:OFF -Xep:ThreadPriorityCheck:OFF</error-prone.matters-of-taste>
    <!-- Text is the same wherever it is made: %s writes whole numbers, Locale.ROOT is for other formats and for case. -->
    <error-prone.one-locale>-Xep:DefaultLocale:ERROR -Xep:StringCaseLocaleUsage:ERROR</error-prone.one-locale>
    <google-java-format.version>2.0.0</google-java-format.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson2.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.ackmark</groupId>
        <artifactId>ackmark-wal</artifactId>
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
      <dependency>
        <groupId>org.ackmark</groupId>
        <artifactId>ackmark-results</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>io.soabase.record-builder</groupId>
        <artifactId>record-builder-core</artifactId>
        <version>${record-builder.version}</version>
        <!-- Only the compiler reads its annotation. -->
        <scope>provided</scope>
      </dependency>
      <dependency>
        <groupId>net.openhft</groupId>
        <artifactId>chronicle-bytes</artifactId>
        <version>${chronicle-bytes.version}</version>
        <exclusions>
          <!-- It reports usage to a server. -->
          <exclusion>
            <groupId>net.openhft</groupId>
            <artifactId>chronicle-analytics</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>net.openhft</groupId>
        <artifactId>chronicle-core</artifactId>
        <version>${chronicle-core.version}</version>
        <exclusions>
          <!-- It reports usage to a server. -->
          <exclusion>
            <groupId>net.openhft</groupId>
            <artifactId>chronicle-analytics</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>commons-codec</groupId>
        <artifactId>commons-codec</artifactId>
        <version>${commons-codec.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-compress</artifactId>
        <version>${commons-compress.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-lang3</artifactId>
        <version>${commons-lang3.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-statistics-descriptive</artifactId>
        <version>${commons-statistics.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-statistics-distribution</artifactId>
        <version>${commons-statistics.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-statistics-inference</artifactId>
        <version>${commons-statistics.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-client</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-grpc</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-metrics-default</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-server</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${json-schema-validator.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.pastalab.fray</groupId>
        <artifactId>fray-core</artifactId>
        <version>${fray.version}</version>
        <exclusions>
          <!-- Its command line, which brings another version of JNA. -->
          <exclusion>
            <groupId>com.github.ajalt.clikt</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.pastalab.fray</groupId>
        <artifactId>fray-jvmti-linux-x8664</artifactId>
        <version>${fray.version}</version>
      </dependency>
      <dependency>
        <groupId>org.pastalab.fray.instrumentation</groupId>
        <artifactId>fray-instrumentation-jdk</artifactId>
        <version>${fray.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>${snakeyaml.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <directory>${project.basedir}/${ackmark.target}</directory>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>${project.build.directory}/licence</directory>
      </resource>
    </resources>
    <testResources>
      <testResource>
        <directory>src/test/resources</directory>
      </testResource>
      <testResource>
        <directory>${project.build.directory}/licence</directory>
      </testResource>
    </testResources>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <!-- Tests are compiled and run on the class path. The example project tries the module path. -->
            <useModulePath>false</useModulePath>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <!-- Integration tests, *IT: processes, sockets, mounts, whole runs and long searches. Without the profile
             deep, only the module benchmarks has any. -->
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <argLine>${ackmark.test-jvm}</argLine>
            <useModulePath>false</useModulePath>
            <groups>${ackmark.integration-tests}</groups>
            <forkCount>${ackmark.forks}</forkCount>
            <runOrder>alphabetical</runOrder> <!-- the default differs between machines -->
            <trimStackTrace>false</trimStackTrace>
            <excludedEnvironmentVariables>${ackmark.hidden-from-tests}</excludedEnvironmentVariables>
            <!-- Without a UTF-8 locale the program prints only ASCII. -->
            <environmentVariables>
              <LC_ALL>C.UTF-8</LC_ALL>
            </environmentVariables>
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <!-- Not the jar: its manifest would put every library on the class path a second time. -->
            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <!-- Unit tests, *Test: `mvn test`. -->
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <argLine>${ackmark.test-jvm}</argLine>
            <useModulePath>false</useModulePath>
            <groups>${ackmark.unit-tests}</groups>
            <!-- With a broken log, many tests would each wait until their timeout. -->
            <skipAfterFailureCount>10</skipAfterFailureCount>
            <systemPropertyVariables>
              <junit.jupiter.execution.timeout.default>5m</junit.jupiter.execution.timeout.default>
            </systemPropertyVariables>
            <forkCount>${ackmark.forks}</forkCount>
            <trimStackTrace>false</trimStackTrace>
            <excludedEnvironmentVariables>${ackmark.hidden-from-tests}</excludedEnvironmentVariables>
            <!-- Without a UTF-8 locale the program prints only ASCII. -->
            <environmentVariables>
              <LC_ALL>C.UTF-8</LC_ALL>
            </environmentVariables>
            <!-- A class that -Dtest names is in one module only. -->
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <version>1.10.2</version>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <!-- It also removes unused imports. -->
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
                <reflowLongStrings>true</reflowLongStrings>
              </googleJavaFormat>
              <trimTrailingWhitespace/>
              <endWithNewline/>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- For every jar. It is copied, because an IDE refuses a resource folder that contains the module. -->
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>copy-licence</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/licence/META-INF</outputDirectory>
              <resources>
                <resource>
                  <directory>${maven.multiModuleProjectDirectory}</directory>
                  <includes>
                    <include>LICENSE</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The launcher checks the same versions. -->
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>tools</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                  <message>Ackmark needs Maven 3.10 or newer, but this is ${maven.version}. See https://maven.apache.org/install.html</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Maven must run on a JDK 25 or newer, but runs on Java ${java.version}. Run: export JAVA_HOME=$(./ackmark --java-home)</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- `mvn -DbuildOnly package`: the jar and nothing else, in a folder of its own, so that it neither hides
         changed sources from the gates nor replaces a jar that a running benchmark forks from. -->
    <profile>
      <id>build-only</id>
      <activation>
        <property>
          <name>buildOnly</name>
        </property>
      </activation>
      <properties>
        <ackmark.target>target/launcher</ackmark.target>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>

    <!-- `mvn verify -Pdeep`: every test, with only the launcher's JVM flags, and the adapters of the peers. -->
    <profile>
      <id>deep</id>
      <modules>
        <module>benchmarks/peers</module>
      </modules>
      <properties>
        <ackmark.unit-tests>any() | none()</ackmark.unit-tests>
        <ackmark.integration-tests>any() | none()</ackmark.integration-tests>
        <ackmark.test-flags/>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- `mvn verify -Pdeep,rest`: only the tests that `mvn verify` leaves out. Those tagged concurrent run again,
         because the optimising compiler may reorder their memory accesses. -->
    <profile>
      <id>rest</id>
      <properties>
        <ackmark.unit-tests>deep | concurrent</ackmark.unit-tests>
        <ackmark.integration-tests>!quick</ackmark.integration-tests>
        <ackmark.test-flags>-XX:+UseSerialGC</ackmark.test-flags> <!-- several JVMs share few cores -->
      </properties>
    </profile>

    <!-- `mvn verify -Plow-memory`: for 2 GiB. One test JVM for each module, which gives back the memory that it frees. -->
    <profile>
      <id>low-memory</id>
      <properties>
        <ackmark.forks>1</ackmark.forks>
        <ackmark.test-memory>-XX:ErgoHeapSizeLimit=2g -XX:NewRatio=8 -XX:MinHeapFreeRatio=15 -XX:MaxHeapFreeRatio=30 -XX:-ShrinkHeapInSteps -XX:TrimNativeHeapInterval=1000</ackmark.test-memory>
      </properties>
    </profile>

    <!-- `mvn test -Dtest=TunerTest`: that class, whatever its tags. -->
    <profile>
      <id>one-unit-test</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <ackmark.unit-tests>any() | none()</ackmark.unit-tests>
      </properties>
    </profile>

    <!-- `mvn verify -Dit.test=FaultIT`: that class, without the unit tests before it. -->
    <profile>
      <id>one-integration-test</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <ackmark.integration-tests>any() | none()</ackmark.integration-tests>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skipTests>true</skipTests>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <id>program</id>
      <activation>
        <property>
          <name>!library</name>
        </property>
      </activation>
      <modules>
        <module>results</module>
        <module>benchmarks</module>
      </modules>
    </profile>

    <!-- `mvn -Ppeers package`: also the logs of other projects, which `ackmark run peers` measures. -->
    <profile>
      <id>peers</id>
      <modules>
        <module>benchmarks/peers</module>
      </modules>
    </profile>

    <!-- `mvn -DbuildOnly -Dlibrary install`: the artifacts for other projects, with sources, Javadoc, and POMs that
         need no parent. Without buildOnly the checks and tests run first. -->
    <profile>
      <id>library</id>
      <activation>
        <property>
          <name>library</name>
        </property>
      </activation>
      <properties>
        <ackmark.target>target/library</ackmark.target>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>write-a-POM-without-parent</id>
                <phase>process-resources</phase>
                <goals>
                  <goal>flatten</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <flattenMode>ossrh</flattenMode>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <updatePomFile>true</updatePomFile>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <executions>
              <execution>
                <id>sources</id>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <!-- The Javadoc plugin packs what it finds in its folder. -->
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>licence-beside-the-Javadoc</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>copy-resources</goal>
                </goals>
                <configuration>
                  <outputDirectory>${project.build.directory}/reports/apidocs</outputDirectory>
                  <resources>
                    <resource>
                      <directory>${project.build.directory}/licence</directory>
                    </resource>
                  </resources>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <!-- A first sentence says what a method returns; tags that repeat it are not missing. -->
              <doclint>all,-missing</doclint>
              <failOnWarnings>true</failOnWarnings>
              <!-- The plugin would ask the network where the JDK's pages are; the tool knows it. -->
              <detectJavaApiLink>false</detectJavaApiLink>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>

    <profile>
      <id>gates</id>
      <activation>
        <property>
          <name>!buildOnly</name>
        </property>
      </activation>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <showWarnings>true</showWarnings>
                <compilerArgs>
                  <arg>-Xlint:all</arg>
                  <!-- No faults: annotations without a processor, jars that name others in their manifests. -->
                  <arg>-Xlint:-processing,-path</arg>
                  <arg>-Werror</arg>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                  <arg>-Xplugin:ErrorProne ${error-prone.matters-of-taste} ${error-prone.one-locale} -XepExcludedPaths:.*/generated(-test)?-sources/.*</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${error-prone.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>rules</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <dependencyConvergence/>
                    <banDuplicatePomDependencyVersions/>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <!-- A module declares each library that its code uses. -->
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>declared-libraries</id>
                <goals>
                  <goal>analyze-only</goal>
                </goals>
                <configuration>
                  <failOnWarning>true</failOnWarning>
                  <!-- Some are found only at run time, such as native code and JUnit's engine. -->
                  <ignoredUnusedDeclaredDependencies>*</ignoredUnusedDeclaredDependencies>
                  <ignoreAllNonTestScoped>true</ignoreAllNonTestScoped>
                  <!-- The parts of the test frameworks JUnit and Fray. -->
                  <ignoredUsedUndeclaredDependencies>org.junit.*,org.opentest4j,org.pastalab.*,org.jetbrains.kotlin</ignoredUsedUndeclaredDependencies>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
