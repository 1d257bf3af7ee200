<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.holdfast</groupId>
    <artifactId>holdfast</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>holdfast-node</artifactId>
  <name>Holdfast: node</name>

  <properties>
    <!-- Two test classes at a time: no two listen in the same part of the loopback network. -->
    <forkCount>${test.forks}</forkCount>
  </properties>

  <dependencies>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-messaging</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-schemas</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-cluster</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-heartbeat</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-quorum</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-replication</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-recovery</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-backup</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-broker</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-fencing</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-alerts</artifactId></dependency>
    <dependency><groupId>dev.holdfast</groupId><artifactId>holdfast-gateway</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-inject</artifactId></dependency>
    <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-http-server-netty</artifactId></dependency>
    <dependency><groupId>io.micronaut.serde</groupId><artifactId>micronaut-serde-jackson</artifactId></dependency>
    <dependency>
      <groupId>dev.holdfast</groupId><artifactId>holdfast-cluster</artifactId><version>${project.version}</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency>
      <!-- A target for backups. -->
      <groupId>dev.holdfast</groupId><artifactId>holdfast-backup</artifactId><version>${project.version}</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <!-- Micronaut lists it for run time, which the parent's scope would hide. -->
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>compile</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- A running supervisor of an older release starts the node with that release's list of jars, so this jar names all that it needs. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <addClasspath>true</addClasspath>
              <classpathLayoutType>custom</classpathLayoutType>
              <customClasspathLayout>$${artifact.file.name}</customClasspathLayout>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPathsUseDepMgmt>true</annotationProcessorPathsUseDepMgmt>
          <annotationProcessorPaths>
            <path><groupId>io.micronaut</groupId><artifactId>micronaut-inject-java</artifactId></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- Brokers tell clients their names; a test writes this file when it knows the addresses. -->
          <argLine>--enable-native-access=ALL-UNNAMED -Djdk.net.hosts.file=${project.build.testOutputDirectory}/test-hosts ${test.jvm}</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
