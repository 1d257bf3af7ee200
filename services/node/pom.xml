<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.holdfast</groupId>
    <artifactId>holdfast</artifactId>
    <version>0.1.0-SNAPSHOT</version>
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
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-group-coordinator</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-metadata</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-raft</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-server</artifactId>
      <exclusions>
        <!-- Our backend is Logback. Kafka itself needs Log4j's API only, which the bridge below brings. -->
        <exclusion><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-server-common</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-storage</artifactId></dependency>
    <!-- Kafka's own metrics. -->
    <dependency><groupId>com.yammer.metrics</groupId><artifactId>metrics-core</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-to-slf4j</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-inject</artifactId></dependency>
    <dependency><groupId>io.micronaut</groupId><artifactId>micronaut-http-server-netty</artifactId></dependency>
    <dependency><groupId>io.micronaut.serde</groupId><artifactId>micronaut-serde-jackson</artifactId></dependency>
    <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId></dependency>
    <dependency><groupId>com.icegreen</groupId><artifactId>greenmail</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>dev.holdfast</groupId><artifactId>holdfast-cluster</artifactId><version>${project.version}</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency>
      <!-- A target for backups. -->
      <groupId>dev.holdfast</groupId><artifactId>holdfast-backup</artifactId><version>${project.version}</version>
      <type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The broker's settings live with the rest of the infrastructure and in no second place. -->
      <resource><directory>${project.basedir}/../../infra</directory><includes><include>broker.properties</include></includes></resource>
    </resources>
    <plugins>
      <plugin>
        <!-- A running supervisor of the first release starts the node with that release's list of jars, which lacks this one. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries><Class-Path>holdfast-cluster-${project.version}.jar</Class-Path></manifestEntries>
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
