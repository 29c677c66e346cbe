<!-- What both archives hold. -->
<component xmlns="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0"
           xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
           xsi:schemaLocation="http://maven.apache.org/ASSEMBLY-COMPONENT/2.2.0 https://maven.apache.org/xsd/component-2.2.0.xsd">
  <fileSets>
    <fileSet>
      <directory>${maven.multiModuleProjectDirectory}</directory>
      <outputDirectory/>
      <includes>
        <include>ackmark</include>
        <include>ackmark-ci</include>
        <include>benchmarks/drivers/*</include>
      </includes>
      <fileMode>0755</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${maven.multiModuleProjectDirectory}</directory>
      <outputDirectory/>
      <includes>
        <include>LICENSE</include>
        <include>jvm.options</include>
        <!-- The manual, at the same paths as in a checkout, with the runs and the examples that it refers to. -->
        <include>*.md</include>
        <include>benchmarks/docs/**</include>
        <include>benchmarks/rigs/README.md</include>
        <include>benchmarks/src/main/kubernetes/*</include>
        <include>benchmarks/src/main/resources/org/ackmark/bench/systems/*.yaml</include>
        <include>quorum/*.md</include>
        <include>quorum/example/pom.xml</include>
        <include>results/*.md</include>
        <include>results/ci/*</include>
        <include>results/recorded/**</include>
        <include>results/src/main/resources/**/*.schema.json</include>
        <include>wal/*.md</include>
        <include>wal/powerloss/*.md</include>
      </includes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}</directory>
      <outputDirectory>app</outputDirectory>
      <includes>
        <include>ackmark.jar</include>
        <include>lib/*.jar</include>
        <include>sbom.json</include>
      </includes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <!-- Completion and manual pages. -->
    <fileSet>
      <directory>${project.build.directory}/share</directory>
      <outputDirectory>share</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <!-- To copy and change: a profile of one's own is a file like these. -->
    <fileSet>
      <directory>${project.basedir}/src/main/resources/org/ackmark/bench/profile</directory>
      <outputDirectory>profiles</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <!-- To compile and change: a log of one's own, with its CI jobs. -->
    <fileSet>
      <directory>${project.basedir}/src/main/my-log</directory>
      <outputDirectory>my-log</outputDirectory>
      <excludes>
        <exclude>*.class</exclude>
        <exclude>ackmark-ci</exclude>
      </excludes>
      <useDefaultExcludes>false</useDefaultExcludes> <!-- they include .gitignore -->
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</component>
